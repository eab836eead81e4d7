// The machines for which a release is built.

export interface Target {
  /** As Node.js, Debian and Rust name the architecture. */
  readonly node: 'x64' | 'arm64';
  readonly debian: 'amd64' | 'arm64';
  readonly rust: string;
  /** `e_machine` in the header of its ELF files. */
  readonly elfMachine: number;
}

export const TARGETS: readonly Target[] = [
  {
    node: 'x64',
    debian: 'amd64',
    rust: 'x86_64-unknown-linux-gnu',
    elfMachine: 62,
  },
  {
    node: 'arm64',
    debian: 'arm64',
    rust: 'aarch64-unknown-linux-gnu',
    elfMachine: 183,
  },
];

/** The C compiler for another machine than this one, as Debian names it. */
export const formatCrossCompiler = (rust: string): string => `${rust.replace('-unknown', '')}-gcc`;

/** The libraries that are not bundled, because they find their binary beside their own files. */
export const NATIVE_LIBRARIES = [
  '@chainsafe/hashtree',
  '@photostructure/sqlite',
  'level',
  'serialport',
  'sodium-native',
];
