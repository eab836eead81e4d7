// node_status, node_peers, node_why: how a node is.
import { z } from 'zod';
import { LAYOUTS } from '../../../core/src/sheets.js';
import { centresOf } from '../../../state/src/centres/turns.js';
import { findLayout } from '../../../state/src/sheets/layout.js';
import { cause, diagnosis } from './diagnosisForm.js';
import { bytes, count, flag, hash, integer, list, signed, stated, text } from './forms.js';
import { method } from './method.js';
import { networkResult, snapshotSync } from './networkForm.js';
import { atTip, keptFor } from './read.js';
import { rulesResult } from './rulesForm.js';
import type { NodeView } from './view.js';

const none = z.strictObject({});

const peer = z.object({
  publicKey: bytes("the node's public key", 32),
  role: text('centre, standby, validator or full'),
  address: text('address of the connection'),
  height: integer('newest height that the peer reported'),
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
    summary: "Returns this node's status.",
    params: none,
    result: stated({
      chainId: hash('chain id'),
      name: text('name of the node'),
      version: text('program version'),
      rules: z
        .object({
          version: count('rules version of the next block'),
          next: z
            .object({
              version: count('rules version'),
              height: integer('height of the first block under the new rules'),
            })
            .nullable()
            .describe('the approved upgrade; null: there is none'),
        })
        .describe("the chain's rules version"),
      layout: z.enum(LAYOUTS).describe('how the state is held'),
      roles: list(text('names')).describe("roles of the node's key on the chain"),
      height: z.object({
        final: integer('height of the newest final block'),
        confirmed: integer('height of the newest block that most of the committee has confirmed'),
      }),
      finalHash: hash('hash of the newest final block'),
      stateRoot: hash('state root after the newest final block'),
      time: integer('time of the newest final block, chain ms'),
      syncing: flag('whether the node is catching up'),
      snapshotSync: snapshotSync.optional(),
      peers: integer('number of connected nodes'),
      clockOffsetMs: signed(
        "offset of this node's clock from its peers', real ms; null: unknown",
      ).nullable(),
      votes: count("governance proposals that await this validator's vote"),
      degraded: list(text('codes')).describe("error codes of the node's current faults"),
      trouble: text('set while no blocks arrive: "cut off", "behind" or "halted"').optional(),
      refusedHeight: integer(
        'set if the only validator has signed this next block, and this node finds it invalid',
      ).optional(),
      centresAway: list(text('names'))
        .describe('centres that have lost their turn to propose blocks')
        .optional(),
    }),
    isVital: true,
    run(view) {
      const { height, hash: finalHash, stateRoot, timeMs } = view.tip();
      const refusedHeight = view.findRefusedHeight?.();
      const progress = view.snapshotSync?.();
      return {
        chainId: view.chain.chainId,
        name: view.name,
        version: view.version,
        rules: { version: view.chain.version, next: view.upgrade() ?? null },
        layout: findLayout(view.world()),
        roles: view.roles,
        height: { final: height, confirmed: view.confirmedHeight() },
        finalHash,
        stateRoot,
        time: timeMs,
        syncing: view.syncing(),
        ...(progress && { snapshotSync: progress }),
        peers: BigInt(view.peers().length),
        clockOffsetMs: view.clockOffsetMs() ?? null,
        votes: view.unvoted(),
        ...healthOf(view)(),
        ...(refusedHeight !== undefined && { refusedHeight }),
        ...awayIn(view),
        at: { height, status: 'final' as const },
      };
    },
    forHomes: 'same',
  }),
  node_compareClock: method({
    scope: 'read',
    household: true,
    summary: "Returns this node's clock. A home's own time confirms the node's date if both agree.",
    params: z.strictObject({
      time: integer("the caller's clock, chain ms"),
      uptimeMs: integer(
        "the uptime of the caller's computer; the node's own computer confirms nothing",
      ).optional(),
    }),
    result: stated({ time: integer("the node's clock, chain ms") }),
    isVital: true,
    run(view, { time, uptimeMs }, { session }) {
      // The operator's commands run on the node's machine, and have the same clock.
      if (session.accounts.size > 0 && !session.scopes.has('operate'))
        view.compareClock?.(time, uptimeMs);
      return { time: view.chainNowMs(), at: atTip(view) };
    },
    forHomes: 'same',
  }),
  node_peers: method({
    scope: 'operate',
    summary: 'Lists the nodes that this node is connected to.',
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
  node_network: method({
    scope: 'operate',
    summary:
      'Lists the machines, their links, which of their ports answer, and what survives the ' +
      'failure of each. It takes up to ten seconds.',
    params: none,
    result: networkResult,
    run: async (view) => (await view.network?.()) ?? { machines: [] },
    forHomes: 'same',
  }),
  node_rules: method({
    scope: 'operate',
    summary:
      'Lists the newest rules version that each machine and home has reported to any node. The ' +
      'reports are not verified. It takes up to ten seconds.',
    params: none,
    result: rulesResult,
    run: async (view) => (await view.listRules?.()) ?? { machines: [], homes: [] },
    forHomes: 'same',
  }),
  node_snapshot: method({
    scope: 'operate',
    summary: 'Writes the newest state to a snapshot file, from which another node can start.',
    params: none,
    result: z.object({
      file: text("path on the node's machine; the next snapshot replaces the file"),
      height: integer('block height'),
      hash: hash('block hash'),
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
    summary: "Diagnoses the chain's state, and explains why no blocks are being made.",
    params: none,
    result: stated({
      blocked: flag('whether block production has stopped'),
      diagnosis,
      causes: list(cause).describe('everything found, of which one outage can give several'),
      notes: list(
        z.object({ code: text('subject of the note'), detail: text('human-readable explanation') }),
      )
        .describe('advice that does not indicate a fault; absent if there is none')
        .optional(),
    }),
    isVital: true,
    run: (view) => ({ ...view.why(), at: atTip(view) }),
    forHomes: 'same',
  }),
};
