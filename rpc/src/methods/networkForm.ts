// The result of `node_network`: the machines of a chain, and what the failure of each would cost.
import { z } from 'zod';
import { bytes, flag, integer, list, text } from './forms.js';

const reach = z
  .enum(['reachable', 'unreachable', 'untested'])
  .describe('whether another machine has just got through to it');
export type Reach = z.output<typeof reach>;

const port = z.object({ address: text('its address; empty if that is not known'), reach });

export const snapshotSync = z
  .object({
    step: z
      .enum(['download', 'verify', 'history'])
      .describe('it downloads a snapshot, verifies it, or checks the blocks before it'),
    done: integer('bytes, parts or blocks so far, by step'),
    total: integer('the same in all; 0: not known yet'),
    code: text('error code of what holds up the check of the history').optional(),
  })
  .describe('progress of a node that starts from a snapshot; absent once it has its history');
export type SnapshotSyncView = z.output<typeof snapshotSync>;

const machine = z.object({
  publicKey: bytes("the node's public key", 32),
  name: text('its name on the chain'),
  isCentre: flag('whether it is a trading centre'),
  isValidator: flag('whether it is a validator'),
  isOnline: flag('whether this node or one of its peers is connected to it'),
  hold: text(
    'why a validator that is online cannot vote: an error code, "behind" or "starting"',
  ).nullable(),
  snapshotSync: snapshotSync.optional(),
  peerPort: port.nullable().describe('its port for nodes; null: it only dials out'),
  homesPort: port.nullable().describe('its port for homes; null: it serves none'),
  links: list(
    z.object({
      publicKey: bytes("the peer's public key", 32),
      isRelayed: flag('whether the link passes through a third machine'),
    }),
  ),
  withoutIt: z
    .object({
      blocks: flag('whether blocks still become final'),
      homes: flag('whether homes also still reach a node that has them'),
    })
    .describe('what goes on if this machine fails now'),
});
export type MachineView = z.output<typeof machine>;

export const networkResult = z.object({
  machines: list(machine).describe('this node, its peers, and all other centres and validators'),
});
export type NetworkView = z.output<typeof networkResult>;
