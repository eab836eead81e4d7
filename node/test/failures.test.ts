// What survives the failure of one machine follows from the real links and ports.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PublicKey } from '../../core/src/ids.js';
import type { MachineView } from '../../rpc/src/methods/networkForm.js';
import { judgeFailures } from '../src/machines/failures.js';

const createKey = (name: string) => new Uint8Array(32).fill(name.charCodeAt(0)) as PublicKey;
const OPEN = { address: '/ip4/192.0.2.1/tcp/9200', reach: 'reachable' } as const;

/**
 * Links are written `ab` if direct and `a~b` if relayed. Machines a to d are validators; a serves
 * homes. Returns, for each machine, what goes on without it.
 */
function judge(links: string, changes: Record<string, Partial<MachineView>> = {}): string {
  const pairs = links.split(' ');
  const machines = [...new Set(`abcd${links.replace(/[ ~]/g, '')}`)].map((name) => ({
    publicKey: createKey(name),
    name,
    isCentre: name === 'a',
    isValidator: name <= 'd',
    isOnline: links.includes(name),
    hold: null,
    peerPort: null,
    homesPort: name === 'a' ? OPEN : null,
    links: pairs
      .filter((pair) => pair.includes(name))
      .map((pair) => ({
        publicKey: createKey(pair.replace(name, '').replace('~', '')),
        isRelayed: pair.includes('~'),
      })),
    ...changes[name],
  }));
  return judgeFailures(machines)
    .map(({ withoutIt: { blocks, homes } }) => (homes ? 'all' : blocks ? 'blocks' : 'nothing'))
    .join(' ');
}

const STAR = 'ab ac ad b~c b~d c~d';
const TWO_HUBS = 'ab ac ad bc bd c~d';

test('links through the centre fail with it', () => {
  assert.equal(judge(STAR), 'nothing all all all');
});

test('a second hub keeps the blocks, and the homes only if its port for them answers', () => {
  assert.equal(judge(TWO_HUBS), 'blocks all all all');
  assert.equal(judge(TWO_HUBS, { b: { homesPort: OPEN } }), 'all all all all');
  const closed = { ...OPEN, reach: 'unreachable' } as const;
  assert.equal(judge(TWO_HUBS, { b: { homesPort: closed } }), 'blocks all all all');
});

test('a validator that is off or cannot vote has used up the one failure', () => {
  assert.equal(judge('ab ac bc'), 'nothing nothing nothing all');
  assert.equal(judge(TWO_HUBS, { c: { hold: 'SIGN_STATE' } }), 'nothing nothing all nothing');
});

test('a full node can be the second hub', () => {
  const links = `${STAR} ea eb ec ed`;
  assert.equal(judge(links, { e: { homesPort: OPEN } }), 'all all all all all');
});
