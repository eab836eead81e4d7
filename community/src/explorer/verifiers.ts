// Who checks the chain, for the explorer: the households that confirm periods, and how often each
// validator is drawn for a block.
import { ignorePruned } from '../../../core/src/errors.js';
import { COMMITTEE_FLOOR } from '../../../core/src/select.js';
import type { ChainSource } from './source.js';
import { createPartyFinder, type FindParty } from './parties.js';

/** More than the 24 quarter hours that can wait for the next checkpoint. */
const SHOWN_PERIODS = 32;
/** A large community draws up to 256 households for a period. */
const MAX_NAMED = 16;
const COUNTED_BLOCKS = 100n;

export async function countConfirmedPeriods({ client }: ChainSource) {
  const found = await client.call('chain_confirmation', {});
  const [settled, confirmed] = [Number(found.settled), Number(found.confirmed)];
  const [minutes, candidates] = [Number(found.checkpointMinutes), Number(found.candidates)];
  return { minutes, candidates, settled, confirmed };
}

/** Empty while every validator is on every committee. */
async function countCommittees({ client }: ChainSource, tip: bigint, findParty: FindParty) {
  const { validators } = await client.call('chain_validators', {});
  const draws = [];
  const isDrawn = validators.length > COMMITTEE_FLOOR;
  for (let height = tip; isDrawn && height > 0n && tip - height < COUNTED_BLOCKS; height--) {
    const asked = client.call('chain_committee', { height: `${height}`, round: '0' });
    // A node that began from a snapshot lacks the older sets.
    const draw = await asked.catch(ignorePruned);
    if (draw === undefined) break;
    draws.push(draw);
  }
  const rows = [];
  for (const { id, name } of draws.length === 0 ? [] : validators) {
    const party = await findParty(id);
    rows.push({
      party: { ...party, name: party.name || name },
      weightPpm: Number(draws[0]?.eligible.find((one) => one.id === id)?.weight ?? 0),
      drawn: draws.filter(({ members }) => members.includes(id)).length,
    });
  }
  return { blocks: draws.length, validators: rows.sort((a, b) => b.weightPpm - a.weightPpm) };
}

export async function describeVerifiers(source: ChainSource) {
  const found = await source.client.call('chain_confirmation', { periods: `${SHOWN_PERIODS}` });
  const findParty = createPartyFinder(source);
  const periods = [];
  for (const { number, start, isConfirmed, verifiers: all } of found.periods) {
    const verifiers = [];
    for (const { account, weightPpm, hasSigned } of all.slice(0, MAX_NAMED))
      verifiers.push({ party: await findParty(account), weightPpm: Number(weightPpm), hasSigned });
    const signed = all.filter(({ hasSigned }) => hasSigned).length;
    periods.push({
      number,
      startMs: Number(start),
      isConfirmed,
      drawn: all.length,
      signed,
      verifiers,
    });
  }
  return { periods, ...(await countCommittees(source, BigInt(found.at.height), findParty)) };
}
