// `busbar setup --join`: creates the folder of a full node that only dials out, and has the centre
// admit it (joining 5.2).
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'smol-toml';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { encode, tryDecode } from '../../../core/src/codec/codec.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MACHINE_INVITATION,
  machineAnswer,
  type MachineInvitation,
  machineRequest,
} from '../../../core/src/joining.js';
import { MAX_DIRECT_MESSAGE_BYTES } from '../../../core/src/limits.js';
import { isPeerAddress, NO_LISTEN } from '../../../core/src/peerAddress.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { loadOptions } from '../../../node/src/config.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { askAsGuest } from '../../../node/src/net/libp2p/guest.js';
import { createTokensText } from '../../../node/src/query/tokens.js';
import { readKeyFile, writeKeyFile } from '../../../platform/src/keyfile.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { checkUnused, markFinished, prepareFolder, SCRYPT_N } from './create.js';
import { ANY_PORTS, findFreePorts, USUAL_PORTS } from './ports.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { firstLineOf } from '../../../operator/src/keys/keystore.js';
import { pause } from '../../../operator/src/signing/submit.js';

const ADMITTED_WITHIN_MS = 120_000;
const POLL_MS = 300;
/** Holds the public half of the invitation that the folder has used. */
const INVITED = 'invited';

export const identifyInvitation = ({ secret }: MachineInvitation): string =>
  toHex(publicKeyOf(secret));

/** The invitation may be surrounded by other text. Throws USAGE. */
export function readInvitation(text: string): MachineInvitation {
  const invitation = MACHINE_INVITATION.read(text);
  if (invitation !== undefined && isPeerAddress(invitation.centre.address)) return invitation;
  throw new ExplainedError('USAGE', explain('errors.setup.noMachineInvitation'));
}

/** The key of an interrupted attempt is kept, because it may have claimed the invitation. */
function prepareKey(dir: string): PublicKey {
  checkUnused(dir);
  const [keyFile, passwordFile] = [join(dir, 'keys', 'node.json'), join(dir, 'password')];
  if (existsSync(keyFile) && existsSync(passwordFile)) {
    const options = { password: firstLineOf(passwordFile), allowPlain: false };
    return publicKeyOf(readKeyFile(keyFile, options).secret);
  }
  prepareFolder(dir);
  const password = randomBytes(24).toString('base64url');
  const secret = new Uint8Array(randomBytes(32));
  const publicKey = publicKeyOf(secret);
  replaceFile(passwordFile, `${password}\n`);
  writeKeyFile(keyFile, { kind: 'ed25519', secret, publicKey }, { password, n: SCRYPT_N });
  return publicKey;
}

async function askCentre({ centre, secret }: MachineInvitation, publicKey: PublicKey) {
  const node = { key: toHex(centre.publicKey), address: centre.address };
  const request = encode(machineRequest, { publicKey });
  const bytes = await askAsGuest(secret, node, request).catch((cause: Error) => {
    const [, , host = '', , port = ''] = centre.address.split('/');
    const why = explain('errors.setup.centreSilent', { host, port, cause: cause.message });
    throw new ExplainedError('RPC_UNREACHABLE', why);
  });
  return tryDecode(machineAnswer, bytes, { maxBytes: MAX_DIRECT_MESSAGE_BYTES });
}

/** Returns the text of the genesis file. */
async function waitForAdmission(
  invitation: MachineInvitation,
  key: PublicKey,
  signal: AbortSignal | undefined,
): Promise<string> {
  for (const end = Date.now() + ADMITTED_WITHIN_MS; Date.now() < end; await pause(POLL_MS)) {
    signal?.throwIfAborted();
    const answer = await askCentre(invitation, key);
    if (answer?.status === 'admitted') return new TextDecoder().decode(answer.genesis);
    if (answer?.status === 'used')
      throw new ExplainedError('INVITATION_USED', explain('errors.setup.machineInvitationUsed'));
    if (answer?.status === 'expired')
      throw new ExplainedError('INVITATION_OVER', explain('errors.setup.machineInvitationOver'));
    if (answer?.status !== 'waiting')
      throw new ProtocolError('NOT_ALLOWED', 'the centre refused this key: use a new folder');
  }
  throw new ExplainedError('NOT_READY', explain('errors.setup.machineNotAdmitted'));
}

function readInvitedGenesis(text: string, { chainId }: MachineInvitation): Genesis {
  try {
    const genesis = readGenesis(JSON.parse(text));
    if (equalBytes(genesis.chainId, chainId)) return genesis;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new ProtocolError('WRONG_CHAIN', 'the centre runs another chain than the invitation names');
}

interface JoinOptions {
  readonly dir: string;
  readonly rpcPort: number;
  readonly votesPort?: number;
  /** Ends the wait for admission. */
  readonly signal?: AbortSignal;
}

/** After a failure, the same call can be repeated. */
export async function joinCommunity(
  invitation: MachineInvitation,
  { dir, rpcPort, votesPort, signal }: JoinOptions,
): Promise<void> {
  const genesis = await waitForAdmission(invitation, prepareKey(dir), signal);
  readInvitedGenesis(genesis, invitation);
  const { publicKey, address } = invitation.centre;
  const options = {
    name: 'neighbour',
    dataDir: 'data',
    genesis: 'genesis.json',
    listen: NO_LISTEN,
    ipv6: true,
    verifyWorkers: 0,
    snapshotSync: true,
    keys: { file: 'keys/node.json' },
    rpc: { host: '127.0.0.1', port: rpcPort, tokens: 'tokens.json' },
    ...(votesPort !== undefined && { votes: { port: votesPort } }),
    peers: [{ publicKey: toHex(publicKey), address }],
  };
  replaceFile(join(dir, options.genesis), genesis);
  replaceFile(join(dir, options.rpc.tokens), createTokensText());
  replaceFile(join(dir, INVITED), identifyInvitation(invitation));
  replaceFile(join(dir, 'node.toml'), `${stringify(options)}\n`);
  markFinished(dir);
}

/** `port` is that of JSON-RPC; with 0 the system chooses both. Throws CONFIG. */
export async function findNeighbourPorts(
  port: number | undefined,
): Promise<Pick<Required<JoinOptions>, 'rpcPort' | 'votesPort'>> {
  const ports = await findFreePorts({
    ...ANY_PORTS,
    rpc: port ?? USUAL_PORTS.rpc,
    console: port === 0 ? 0 : USUAL_PORTS.console,
  });
  return { rpcPort: ports.rpc, votesPort: ports.console };
}

/** Throws CONFLICT unless the node has joined with this invitation. */
export function readJoined(config: string, invitation: MachineInvitation) {
  const options = loadOptions(config);
  const { chainId, name } = readOwnGenesis(options);
  const invited = join(dirname(config), INVITED);
  // A machine that was removed and invited again must not seem to be back with its old key.
  if (existsSync(invited) && firstLineOf(invited) === identifyInvitation(invitation))
    return { chainId: toHex(chainId), name };
  throw new ProtocolError(
    'CONFLICT',
    `${dirname(config)} holds a node that did not use this invitation: stop that node and ` +
      'move its folder away, or name a new folder with --dir',
  );
}
