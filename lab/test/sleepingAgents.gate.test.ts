// Simulated agents take a turn only when one is due. That must change nothing that they do.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TRADING_MECHANISMS } from '../../core/src/markets.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { Agent } from '../../client/src/agent/agent.js';
import type { AgentEvent } from '../../client/src/agent/events.js';
import { generateProfiles } from '../src/demo/generate.js';
import { cutProfiles, resample } from '../src/demo/profiles.js';
import { trade } from '../src/experiments/trade.js';
import { periodMsOf } from '../src/network/genesis.js';

const DAY = generateProfiles({ seed: 1, homes: 3, days: 1 });

async function tradeAtNoon(mechanism: string) {
  const periodMs = periodMsOf(mechanism);
  const from = (6 * 3_600_000) / periodMs;
  const profiles = cutProfiles(resample(DAY, periodMs), { from, periods: 3, periodMs });
  const told: AgentEvent[] = [];
  const { periods, counts } = await trade({
    market: { mechanism, retail: '0.30', feedIn: '0.08' },
    profiles,
    taste: { seed: 1, error: 0.1 },
    tell: (event) => told.push(event),
  });
  return { periods, counts, told };
}

for (const mechanism of TRADING_MECHANISMS)
  test(`${mechanism}: sleeping agents act exactly like agents that take every turn`, async (t) => {
    const turns = t.mock.method(Agent.prototype, 'turn');
    const sleeping = await tradeAtNoon(mechanism);
    const dueTurns = turns.mock.callCount();
    t.mock.method(Agent.prototype, 'isDue', () => true);
    assert.deepEqual(sleeping, await tradeAtNoon(mechanism));
    assert.ok(sleeping.counts.final > 0);
    // Homes that negotiate may have something to say at any time.
    if (hasTrait(mechanism, 'negotiatesContracts')) return;
    assert.ok(dueTurns < turns.mock.callCount() - dueTurns, 'some turns are skipped');
  });
