// Which room may import which, and which files may import which package (ARCHITECTURE, "allowed
// imports"). The compiler holds most of it by project references; this holds what it cannot see:
// packages, single files, type-only edges, and what may be imported of the simulator.

export const PURE_ROOMS = ['core', 'market', 'state', 'light', 'consensus'] as const;
export const ROOMS = [
  ...PURE_ROOMS,
  'feeder',
  'rpc',
  'answers',
  'api',
  'node',
  'home',
  'desk',
  'conformance',
  'cli',
  'sim',
] as const;
export type Room = (typeof ROOMS)[number];

export interface Way {
  readonly to: Room;
  /** Importing files that may use it; all unless given. */
  readonly from?: RegExp;
  /** Imported files; all unless given. */
  readonly only?: RegExp;
  /** Types alone: the code of the other room does not run here. */
  readonly types?: true;
}

export const WAYS: Readonly<Record<Room, readonly Way[]>> = {
  core: [],
  market: [{ to: 'core' }],
  state: [{ to: 'core' }, { to: 'market' }],
  light: [{ to: 'core' }],
  consensus: [{ to: 'core' }],
  feeder: [{ to: 'core' }],
  rpc: [{ to: 'core' }],
  answers: [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc', types: true },
    { to: 'rpc', only: /^rpc\/src\/(client|encode|events)\.ts$/ },
  ],
  api: [
    { to: 'core' },
    { to: 'light' },
    { to: 'state', only: /^state\/src\/tables\/accounts\.ts$/ },
    { to: 'rpc', only: /^rpc\/src\/follow\.ts$/ },
    { to: 'answers', only: /^answers\/src\/client\.ts$/ },
  ],
  node: [
    { to: 'core' },
    { to: 'market', types: true },
    { to: 'state' },
    { to: 'consensus' },
    { to: 'rpc' },
    { to: 'answers' },
  ],
  home: [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc' },
    { to: 'answers' },
    { to: 'node', only: /^node\/src\/(directory|signer\/keyfile|crypto\/[a-zA-Z]+)\.ts$/ },
    {
      to: 'node',
      from: /^home\/src\/link\//,
      only: /^node\/src\/net\/libp2p\/(keys|polyfill)\.ts$/,
    },
  ],
  // Browsers run it: of the home what trades, of the rest what is pure.
  desk: [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'answers' },
    { to: 'rpc', only: /^rpc\/src\/encode\.ts$/ },
    { to: 'home', types: true },
    { to: 'home', only: /^home\/src\/(agent|my)\// },
    // A key in the browser trades as a home does, and is kept in the same file.
    {
      to: 'home',
      from: /^desk\/src\/keys\//,
      only: /^home\/src\/(run\/(trading|outbound)|belief\/state|nodes|events)\.ts$/,
    },
    { to: 'node', from: /^desk\/src\/keys\//, only: /^node\/src\/signer\/keyForm\.ts$/ },
  ],
  conformance: [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'consensus' },
  ],
  cli: [
    { to: 'home' },
    { to: 'conformance' },
    { to: 'feeder' },
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc' },
    { to: 'answers', only: /^answers\/src\/(client|inviting|table|openrpc)\.ts$/ },
    { to: 'answers', only: /^answers\/src\/(evidence|proven|show|statement\/\w+)\.ts$/ },
    { to: 'answers', from: /^cli\/src\/lab\/chain\.ts$/ },
    { to: 'api', only: /^api\/src\/proofs\.ts$/ },
    { to: 'node', only: /^node\/src\/snapshot\/(fetch|folder|read)\.ts$/ },
    { to: 'node', only: /^node\/src\/(store\/stopped|backup\/(save|restore))\.ts$/ },
    { to: 'node', from: /^cli\/src\/commands\/start\.ts$/ },
    {
      to: 'node',
      only: /^node\/src\/(config|tokens|signer\/(keyfile|assertUnused)|crypto\/backend)\.ts$/,
    },
    { to: 'node', only: /^node\/src\/upgrades\/(advice|file|install)\.ts$/ },
    { to: 'node', from: /^cli\/src\/parked\//, only: /^node\/src\/faults\// },
    { to: 'node', from: /^cli\/src\/network\//, only: /^node\/src\/checkedGenesis\.ts$/ },
    { to: 'node', from: /^cli\/src\/doctor\//, only: /^node\/src\/roles\.ts$/ },
    { to: 'sim', only: /^sim\/src\/sizing\// },
  ],
  sim: [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'consensus' },
    { to: 'rpc' },
    { to: 'answers' },
    { to: 'node' },
  ],
};

export interface PackageRule {
  readonly name: RegExp;
  /** Files that may import it. */
  readonly by: RegExp;
  readonly instead: string;
}

const NETWORK = /^(libp2p$|@libp2p\/|@chainsafe\/libp2p-|@multiformats\/|it-)/;

/** First that fits a package counts; a package that fits none may be imported by any shell room. */
export const PACKAGES: readonly PackageRule[] = [
  {
    name: NETWORK,
    by: /^(node\/src\/net\/libp2p|home\/src\/link|node\/test|bench)\//,
    instead: 'import it in node/src/net/libp2p/ and home/src/link/ only, behind what they export',
  },
  {
    name: /^(nodemailer|mqtt)$/,
    by: /^home\/src\/alerts\//,
    instead: 'import it in home/src/alerts only',
  },
  {
    name: /^(serialport|modbus-serial)$/,
    by: /^home\/(src\/meters|test)\//,
    instead: 'import it in home/src/meters only',
  },
  {
    name: /^(sodium-native|level|pino|prom-client)$/,
    by: /^(node|bench|test)\//,
    instead: 'import it in node only, behind its port',
  },
  {
    name: /^(fastify|@fastify\/.*)$/,
    by: /^rpc\//,
    instead: 'import it in rpc only',
  },
  {
    name: /^(commander|cli-progress)$/,
    by: /^(cli|tools)\//,
    instead: 'import it in cli only',
  },
  {
    name: /^(preact|@preact\/signals|lucide-preact|uplot)($|\/)/,
    by: /^desk\//,
    instead: 'import it in desk only',
  },
  {
    name: /^(@noble\/|@scure\/|msgpackr$)/,
    by: /^(core|market\/src\/seal\.ts$|bench|test|[a-z]+\/test)/,
    instead: 'use the wrappers in core/src (hash, codec, ids, ed25519)',
  },
];
