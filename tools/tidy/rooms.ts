// Which room may import which, and which files may import which package (ARCHITECTURE, "allowed
// imports"). The compiler holds most of it by project references; this holds what it cannot see:
// packages, single files and type-only edges.

export const PURE_ROOMS = ['core', 'market', 'state', 'light', 'consensus'] as const;
export const ROOMS = [
  ...PURE_ROOMS,
  'messages',
  'platform',
  'rpc',
  'bills',
  'client',
  'node',
  'formats',
  'home',
  'operator',
  'community',
  'launcher',
  'web',
  'sdk',
  'lab',
  'cli',
  'tools/sim',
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

/** What a program needs that calls a node over JSON-RPC and reads the node's files. */
const CLIENT_IMPORTS: readonly Way[] = [
  { to: 'core' },
  { to: 'messages' },
  { to: 'market' },
  { to: 'state' },
  { to: 'light' },
  { to: 'platform' },
  { to: 'client' },
  { to: 'home' },
  { to: 'rpc', only: /^rpc\/src\/(protocol|client)\// },
  { to: 'bills' },
  { to: 'formats' },
  { to: 'rpc', only: /^rpc\/src\/methods\/(table|openrpc|show)\.ts$/ },
  {
    to: 'node',
    only: /^node\/src\/(config|process\/genesisFile|query\/tokens|store\/stopped)\.ts$/,
  },
  { to: 'node', only: /^node\/src\/upgrades\/(advice|file|install)\.ts$/ },
];

export const WAYS: Readonly<Record<Room, readonly Way[]>> = {
  core: [],
  market: [{ to: 'core' }],
  state: [{ to: 'core' }, { to: 'market' }, { to: 'light', from: /^state\/src\/ties\// }],
  light: [{ to: 'core' }],
  consensus: [{ to: 'core' }],
  messages: [{ to: 'core' }],
  platform: [{ to: 'core' }],
  rpc: [
    { to: 'core' },
    { to: 'market', from: /^rpc\/src\/methods\// },
    { to: 'state', from: /^rpc\/src\/methods\// },
    { to: 'light', from: /^rpc\/src\/(methods|client)\// },
  ],
  bills: [
    { to: 'core' },
    { to: 'messages' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc', only: /^rpc\/src\/client\// },
  ],
  client: [
    { to: 'core' },
    { to: 'messages' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc', only: /^rpc\/src\/(?!server\/)/ },
    { to: 'rpc', types: true },
    { to: 'bills' },
  ],
  formats: [
    { to: 'core' },
    { to: 'messages' },
    { to: 'market' },
    { to: 'bills' },
    { to: 'platform' },
  ],
  node: [
    { to: 'core' },
    { to: 'platform' },
    { to: 'market', types: true },
    { to: 'state' },
    { to: 'light', from: /^node\/src\/(snapshot\/|history\/|store\/stateWatch\.ts$)/ },
    { to: 'consensus' },
    { to: 'rpc' },
  ],
  home: [
    { to: 'core' },
    { to: 'messages' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc' },
    { to: 'bills' },
    { to: 'platform' },
    { to: 'client' },
    {
      to: 'node',
      from: /^home\/src\/link\//,
      only: /^node\/src\/net\/libp2p\/(keys|muxer|tcp)\.ts$/,
    },
  ],
  // Browsers run `web` and `sdk`.
  web: [
    { to: 'core' },
    { to: 'messages' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'rpc', only: /^rpc\/src\/(?!server\/)/ },
    { to: 'home', types: true },
    { to: 'bills' },
    { to: 'community', from: /^web\/src\/(console|member)\//, types: true },
    { to: 'community', from: /^web\/src\/views\/explorer\//, only: /\/explorer\/queries\.ts$/ },
    { to: 'formats', from: /^web\/src\/verifier\/checkDownload\.ts$/, only: /\/recognise\.ts$/ },
    { to: 'launcher', from: /^web\/src\/start\//, types: true },
    {
      to: 'community',
      from: /^web\/src\/(belief\/pdf|verifier\/check(Download)?)\.ts$/,
      only: /\/invoicePdf\/redraw\.ts$/,
    },
    { to: 'client' },
  ],
  sdk: [
    { to: 'core' },
    { to: 'rpc', only: /^rpc\/src\/(protocol|client)\// },
    { to: 'client' },
    { to: 'home', types: true },
  ],
  operator: [
    ...CLIENT_IMPORTS,
    { to: 'node', from: /^operator\/src\/doctor\//, only: /\/memory\.ts$/ },
    {
      to: 'node',
      from: /^operator\/src\/doctor\//,
      only: /^node\/src\/(roles|backup\/(damage|repair|state)|clockGuard\/(problem|\w+Time))\.ts$/,
    },
  ],
  community: [
    ...CLIENT_IMPORTS,
    { to: 'operator' },
    {
      to: 'rpc',
      from: /^community\/src\/console\/server\//,
      only: /^rpc\/src\/server\/(page|httpAdmission|memoryQuota)\.ts$/,
    },
    {
      to: 'node',
      from: /^community\/src\/backups\//,
      only: /^node\/src\/(backup|process|signer|store)\/|^node\/src\/start\.ts$/,
    },
    {
      to: 'node',
      from: /^community\/src\/neighbours\//,
      only: /^node\/src\/(machines\/invitations|net\/libp2p\/(guest|probe))\.ts$/,
    },
    { to: 'node', from: /^community\/src\/console\/server\//, only: /\/ownTokens\.ts$/ },
    {
      to: 'node',
      from: /^community\/src\/recovery\//,
      only: /^node\/src\/(registerCopy\/|(backup\/(lock|state)|net\/limits)\.ts$)/,
    },
    {
      to: 'node',
      from: /^community\/src\/register\//,
      only: /^node\/src\/(backup\/(damage|state)|process\/owner|clockGuard\/trustedTime)\.ts$/,
    },
  ],
  launcher: [
    ...CLIENT_IMPORTS,
    { to: 'operator' },
    { to: 'community' },
    { to: 'rpc', from: /^launcher\/src\/server\//, only: /\/server\/(guard|page)\.ts$/ },
    { to: 'node', from: /^launcher\/src\/server\//, only: /\/process\/lastResort\.ts$/ },
    ...[
      /^node\/src\/(backup|process|registerCopy|signer|store)\//,
      /^node\/src\/(start|machines\/invitations|net\/(limits|libp2p\/(guest|probe)))\.ts$/,
      /\/ownTokens\.ts$/,
    ].map((only): Way => ({ to: 'node', from: /^launcher\/src\/setup\//, only })),
    { to: 'node', from: /^launcher\/src\/setup\//, only: /^node\/src\/ports\.ts$/, types: true },
  ],
  lab: [
    ...CLIENT_IMPORTS,
    { to: 'operator' },
    { to: 'community' },
    { to: 'launcher' },
    { to: 'consensus' },
    // The demo serves the web UI, experiments call the methods in process, and sizing models a
    // node.
    { to: 'rpc' },
    { to: 'node', from: /^lab\/src\/(sizing\/model|testing)\// },
    { to: 'node', only: /^node\/src\/stepping\// },
    { to: 'sdk', from: /^lab\/src\/testing\//, only: /^sdk\/src\/sdk\.ts$/ },
    { to: 'node', from: /^lab\/src\/network\//, only: /\/process\/(checkedGenesis|heap)\.ts$/ },
  ],
  cli: [
    ...CLIENT_IMPORTS,
    { to: 'operator' },
    { to: 'community' },
    { to: 'launcher' },
    { to: 'lab' },
    { to: 'sdk', from: /^cli\/src\/console\// },
    { to: 'node', from: /^cli\/src\/commands\/(start|run)\.ts$/ },
    { to: 'node', only: /^node\/src\/(backup\/(save|restore)|signer\/assertUnused)\.ts$/ },
    {
      to: 'node',
      from: /^cli\/src\/recovery\//,
      only: /^node\/src\/(registerCopy\/|process\/owner\.ts$)/,
    },
    { to: 'node', from: /^cli\/src\/snapshot\//, only: /^node\/src\/snapshot\// },
    { to: 'node', from: /^cli\/src\/clock\//, only: /^node\/src\/repair\/repair\.ts$/ },
    { to: 'node', from: /^cli\/src\/parked\//, only: /^node\/src\/faults\// },
  ],
  'tools/sim': [
    { to: 'core' },
    { to: 'market' },
    { to: 'state' },
    { to: 'light' },
    { to: 'consensus' },
    { to: 'platform' },
    { to: 'rpc' },
    { to: 'node' },
    { to: 'lab', only: /^lab\/src\/discreteEvents\// },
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
    by: /^(node\/src\/net\/libp2p|home\/src\/link|node\/test|tools\/bench)\//,
    instead: 'import it in node/src/net/libp2p/ and home/src/link/ only, behind what they export',
  },
  {
    name: /^nodemailer($|\/)/,
    by: /^(home\/src\/alerts|community\/src\/mail)\//,
    instead: 'import it in home/src/alerts and community/src/mail only',
  },
  {
    name: /^(imapflow|basic-ftp)$/,
    by: /^community\/src\/inbox\//,
    instead: 'import it in community/src/inbox only',
  },
  {
    name: /^hyparquet-writer$/,
    by: /^operator\/src\/export\//,
    instead: 'import it in operator/src/export only',
  },
  {
    name: /^mqtt$/,
    by: /^home\/src\/alerts\//,
    instead: 'import it in home/src/alerts only',
  },
  {
    name: /^(serialport|modbus-serial)$/,
    by: /^home\/(src\/meters|test)\//,
    instead: 'import it in home/src/meters only',
  },
  {
    name: /^sodium-native$/,
    by: /^(node|platform|tools\/bench|test)\//,
    instead: 'import it in node and platform only, behind its port',
  },
  {
    name: /^(level|pino|prom-client)$/,
    by: /^(node|tools\/bench|test)\//,
    instead: 'import it in node only, behind its port',
  },
  {
    name: /^(fastify|@fastify\/.*)$/,
    by: /^(rpc\/(src\/server|test)|community\/src\/console\/server)\//,
    instead: 'import it in rpc/src/server and community/src/console/server only',
  },
  {
    name: /^commander$/,
    by: /^(cli\/|tools\/(?!sim\/))/,
    instead: 'import it in cli only',
  },
  {
    name: /^(preact|@preact\/signals|lucide-preact|uplot)($|\/)/,
    by: /^web\//,
    instead: 'import it in web only',
  },
  {
    name: /^(@noble\/|@scure\/|msgpackr(\/unpack)?$)/,
    by: /^(core|market\/src\/seal\.ts$|tools\/bench|test|[a-z/]+\/test\/)/,
    instead: 'use the wrappers in core/src (hash, codec, ids, ed25519)',
  },
];
