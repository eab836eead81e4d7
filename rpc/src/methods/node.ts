// node_status, node_peers, node_why: how a node is.
import { z } from 'zod';
import { centresOf } from '../../../state/src/centres/turns.js';
import { bytes, count, flag, hash, integer, list, signed, stated, text } from './forms.js';
import { method } from './method.js';
import { atTip, keptFor } from './read.js';
import type { NodeView } from './view.js';

const none = z.strictObject({});

const peer = z.object({
  publicKey: bytes('its key', 32),
  role: text('centre, standby, validator or full'),
  address: text('where it is connected'),
  height: integer('newest height that it told of'),
});

/** Status is asked for with every order; what takes time in it is at most so old, ms. */
const HEALTH_MS = 200;

const healthOf = keptFor((view) => {
  let health: { readonly degraded: readonly string[]; readonly trouble?: string };
  let untilMs = Number.NEGATIVE_INFINITY;
  return () => {
    const now = performance.now();
    if (now < untilMs) return health;
    untilMs = now + HEALTH_MS;
    const trouble = view.trouble();
    health = { degraded: view.degraded(), ...(trouble === undefined ? {} : { trouble }) };
    return health;
  };
});

function awayIn(view: NodeView): { readonly centresAway?: readonly string[] } {
  const away = centresOf(view.world()).away.map(({ name }) => name);
  return away.length === 0 ? {} : { centresAway: away };
}

export const nodeMethods = {
  node_status: method({
    scope: 'read',
    household: true,
    summary: 'Status of this node.',
    params: none,
    result: stated({
      chainId: hash('id of the chain'),
      name: text('of the node'),
      version: text('of its program'),
      rules: z
        .object({
          version: count('that holds for the next block'),
          next: z
            .object({ version: count('of the rules'), height: integer('of the first block') })
            .nullable()
            .describe('the approved upgrade; null: there is none'),
        })
        .describe('of the chain'),
      roles: list(text('names')).describe('what its key is for on the chain'),
      height: z.object({
        final: integer('of the newest final block'),
        confirmed: integer('of the newest block that most of the committee has confirmed'),
      }),
      finalHash: hash('of the newest final block'),
      stateRoot: hash('of the state after it'),
      time: integer('of the newest final block, chain ms'),
      syncing: flag('whether it catches up'),
      peers: integer('connected nodes'),
      clockOffsetMs: signed('own clock against the peers, wall ms; null: not known').nullable(),
      votes: count('changes of the chain that wait for the vote of this validator'),
      degraded: list(text('codes')).describe('codes of what does not work'),
      trouble: text('while no blocks come: "cut off", "behind" or "halted"').optional(),
      centresAway: list(text('names')).describe('centres for which others stand in').optional(),
    }),
    isVital: true,
    run(view) {
      const { height, hash: finalHash, stateRoot, timeMs } = view.tip();
      return {
        chainId: view.chain.chainId,
        name: view.name,
        version: view.version,
        rules: { version: view.chain.version, next: view.upgrade() ?? null },
        roles: view.roles,
        height: { final: height, confirmed: view.confirmedHeight() },
        finalHash,
        stateRoot,
        time: timeMs,
        syncing: view.syncing(),
        peers: BigInt(view.peers().length),
        clockOffsetMs: view.clockOffsetMs() ?? null,
        votes: view.unvoted(),
        ...healthOf(view)(),
        ...awayIn(view),
        at: { height, status: 'final' as const },
      };
    },
    forHomes: 'same',
  }),
  node_peers: method({
    scope: 'operate',
    summary: 'The nodes that this node is connected to.',
    params: none,
    result: z.object({ peers: list(peer) }),
    isVital: true,
    run: (view) => ({
      peers: view.peers().map(({ publicKey, role, address, height }) => ({
        ...{ publicKey, role, address, height },
      })),
    }),
    forHomes: 'same',
  }),
  node_snapshot: method({
    scope: 'operate',
    summary: 'Writes the newest state to a file, from which another node can begin.',
    params: none,
    result: z.object({
      file: text('on the machine of the node; the next snapshot replaces it'),
      height: integer('of its block'),
      hash: hash('of its block'),
      bytes: integer('size of the file'),
    }),
    async run(view) {
      const { file, height, hash: of, bytes: size } = await view.snapshot();
      return { file, height, hash: of, bytes: BigInt(size) };
    },
    forHomes: 'same',
  }),
  node_why: method({
    scope: 'read',
    summary: 'Why no blocks are being made.',
    params: none,
    result: stated({
      blocked: flag('whether none are'),
      causes: list(
        z.object({ code: text('of the cause: errors.md'), detail: text('in words, for people') }),
      ),
      notes: list(z.object({ code: text('its subject'), detail: text('in words, for people') }))
        .describe('advice that is no fault; absent where there is none')
        .optional(),
    }),
    isVital: true,
    run: (view) => ({ ...view.why(), at: atTip(view) }),
    forHomes: 'same',
  }),
};
