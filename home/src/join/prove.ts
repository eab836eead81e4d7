// The last step of joining (joining 4.3): a node says that the home is admitted, and the home
// believes it once the validators have signed a state in which it has an account, and that its
// meter.
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, type PublicKey } from '../../../core/src/ids.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import { ACCOUNTS, KEYS } from '../../../state/src/schema.js';
import { openBelief } from '../belief/open.js';
import { ProvenState } from '../../../client/src/verify/state.js';
import { readChain } from '../chain.js';
import { HomeEvents } from '../../../client/src/events.js';
import { makeFolder } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import type { Checkpoint } from '../folder/settings.js';
import { type Link, Nodes } from '../../../client/src/nodes.js';

export interface Claim {
  readonly dir: string;
  /** Hex. */
  readonly chainId: string;
  readonly checkpoint: Checkpoint | undefined;
  readonly links: readonly Link[];
  readonly owner: PublicKey;
  readonly meter: PublicKey;
}

/** For which the keys sign. */
export interface Admitted {
  readonly owner: AccountId;
  /** undefined: somebody else reads the meter of the home, with another key. */
  readonly meter: AccountId | undefined;
}

/** Throws NOT_ADMITTED, and what is wrong with what the nodes tell. */
export async function proveAdmission(claim: Claim): Promise<Admitted> {
  const { dir, chainId, checkpoint, links } = claim;
  const paths = homePaths(dir);
  makeFolder(paths.state);
  const home = readChain(paths.genesis, chainId);
  const events = new HomeEvents();
  const now = (): number => performance.now();
  const nodes = new Nodes({ links, now, events });
  const { verify } = nodeBackend();
  const belief = openBelief({
    ...{ paths, events, nodes, now, home, verify },
    checkpoint: () => checkpoint,
  });
  const state = new ProvenState({ belief, nodes, home });
  const { value } = await state.ask(({ read }) => {
    const [owner, meter] = [claim.owner, claim.meter].map((key) => read(KEYS, key)?.account);
    return owner && read(ACCOUNTS, owner)?.partner && { owner, meter };
  });
  if (value !== undefined) return value;
  throw new ProtocolError(
    'NOT_ADMITTED',
    'the chain has no account with a meter for this key: ask the operator whether this home ' +
      'has been admitted',
  );
}
