// An erasure changes nobody else's amounts: the model goes on counting the erased member.
import assert from 'node:assert/strict';
import type { Random } from '../../state/test/whole/random.js';
import type { Step } from './books.js';
import { checkCharges } from './checks.js';
import { findOn, formatDay, isGeneration, measure, type SharingModel, STEP_WH } from './model.js';
import { erase, HOURS, type SharingBooks } from './sharing.js';

/** Any shares that add up, by point and day. */
function drawShares(model: SharingModel, day: number, random: Random): Map<string, number[]> {
  const holds = model.listHolds(day).map(({ point, factor }) => {
    const values = model.values.get(`${point} ${day}`) ?? assert.fail(point);
    return { point, limits: values.map((wh) => measure(wh, factor)), shares: [] as number[] };
  });
  const producers = holds.filter(({ point }) => isGeneration(point));
  for (const hour of HOURS.keys()) {
    const generated = producers.reduce((sum, { limits }) => sum + (limits[hour] ?? 0), 0);
    let shared = 0;
    for (const { limits, shares } of holds.filter(({ point }) => !isGeneration(point))) {
      const most = Math.min(generated - shared, limits[hour] ?? 0);
      shares[hour] = STEP_WH * random.below(most / STEP_WH + 1);
      shared += shares[hour];
    }
    for (const { limits, shares } of producers) {
      shares[hour] = Math.min(shared, limits[hour] ?? 0);
      shared -= shares[hour];
    }
  }
  return new Map(holds.map(({ point, shares }) => [`${point} ${day}`, shares]));
}

export const ERASURE_STEPS: Record<string, Step<SharingBooks>> = {
  /** It ends a year, because the other steps deliver no shares that would fit their values. */
  async correctErasedDay(books, random) {
    const { site, model } = books;
    await erase(books, random);
    const [hold] = random.one(model.erasedHolds);
    if (hold === undefined) return;
    const day = hold.from + random.below(hold.to - hold.from + 1);
    const keys = [
      { from: day, value: 'as-delivered' as const },
      { from: day + 1, value: findOn(model.key, day + 1) },
    ];
    for (const { from, value } of keys)
      await site.call('tariffs_setKey', { key: value, from: formatDay(from) });
    model.key.push(...keys);
    await books.deliver(
      model.listHolds(day).map(({ point }) => point),
      [day],
    );
    for (const [key, shares] of drawShares(model, day, random)) model.shares.set(key, shares);
    await books.importFile('shared', model.shares);
    await books
      .close(model.lastDay + 1, random)
      .then(() => checkCharges(books))
      .catch(({ message }) => assert.fail(`an erasure changes nobody else's amounts: ${message}`));
  },
};
