// Opens a page for whoever sits at this machine. Where nobody does, its address is printed and that
// is all: in pipes, in CI, over ssh, and without a desktop.
import { writeFileSync } from 'node:fs';

/** Somebody reads what is printed, and can end the program. */
export const isAtTerminal = (): boolean => {
  const { env, stdin, stdout, stderr } = process;
  return env.CI === undefined && [stdin, stdout, stderr].every(({ isTTY }) => isTTY === true);
};

const REMOTE = ['SSH_CONNECTION', 'SSH_CLIENT', 'SSH_TTY'] as const;
const SCREENS = ['DISPLAY', 'WAYLAND_DISPLAY'] as const;

/** Whether a browser would open where somebody sees it. */
export const hasDesktop = ({ env, platform }: Pick<NodeJS.Process, 'env' | 'platform'>): boolean =>
  !REMOTE.some((name) => env[name]) &&
  (platform !== 'linux' || SCREENS.some((name) => env[name] !== undefined));

export interface PageAddress {
  readonly url: string;
  readonly token: string;
  /** Hex. */
  readonly chain?: string;
  /** What it shows first, as it stands behind #/. */
  readonly view?: string;
}

/** Behind the #, which browsers never send (web/src/source/session.ts). */
export function linkTo({ url, ...session }: PageAddress): string {
  const { origin, pathname } = new URL(url);
  // Below a path of a reverse proxy, the page finds its files only if the path ends with a slash.
  return `${origin}${pathname.replace(/\/*$/, '/')}#${new URLSearchParams(session)}`;
}

export interface ShowOptions {
  /** Of the command line: --no-open says false. */
  readonly open: boolean;
  /**
   * Leads the browser there, and can be opened again by hand. Other users of the machine see what a
   * program is started with, so the address, which has a token, goes into a file that they cannot
   * read. Absent: it is no secret here.
   */
  readonly file?: string;
}

export async function showPage(url: string, { open: mayOpen, file }: ShowOptions): Promise<void> {
  if (!mayOpen || !isAtTerminal() || !hasDesktop(process)) return;
  const { default: open } = await import('open');
  if (file !== undefined) writeFileSync(file, leadingTo(url), { mode: 0o600 });
  const browser = await open(file ?? url).catch(() => undefined);
  // No browser, or one that will not start: the address is printed all the same.
  browser?.on('error', () => undefined);
}

const leadingTo = (url: string): string =>
  `<!doctype html><meta http-equiv="refresh" content="0;url=${encodeURI(url)}">\n`;
