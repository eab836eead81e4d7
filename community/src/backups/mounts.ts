// Reads Linux's table of mounted file systems.

export const MOUNT_TABLE = '/proc/self/mounts';

export interface Mount {
  readonly source: string;
  readonly folder: string;
  readonly type: string;
}

/** The table escapes spaces in octal. */
export const parseMountTable = (table: string): Mount[] =>
  table
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [source = '', escaped = '', type = ''] = line.split(' ');
      const folder = escaped.replace(/\\([0-7]{3})/g, (_, code) =>
        String.fromCharCode(Number.parseInt(code, 8)),
      );
      return { source, folder, type };
    });
