// Imports of meter data that are withdrawn, and a portal's file that needs a mapping.
import assert from 'node:assert/strict';
import type { Random } from '../../state/test/whole/random.js';
import { readText, type Step } from './books.js';
import { checkCharges } from './checks.js';
import { covers, formatDay, type Hold, isGeneration } from './model.js';
import type { Delivery, SharingBooks } from './sharing.js';
import { findToday } from './site.js';

function parseKey(key: string): { point: string; day: number } {
  const [point = '', day] = key.split(' ');
  return { point, day: Number(day) };
}

function isHeld(holds: readonly Hold[], key: string): boolean {
  const { point, day } = parseKey(key);
  return holds.some((hold) => hold.point === point && covers(hold, day));
}

/** Where billed days would be left without values, the withdrawal must wait for other ones. */
async function withdraw(books: SharingBooks, delivery: Delivery): Promise<void> {
  const { site, model, deliveries } = books;
  const params = { ids: [delivery.id] };
  const keys = [...delivery.values.keys()].filter((key) => !isHeld(model.erasedHolds, key));
  const findOther = (key: string) =>
    deliveries.findLast((one) => one !== delivery && one.values.has(key))?.values.get(key);
  const gaps = keys.filter((key) => findOther(key) === undefined && isHeld(model.holds, key));
  const refill = async (): Promise<void> => {
    const places = gaps.map(parseKey);
    for (const point of new Set(places.map((one) => one.point)))
      await books.deliver(
        [point],
        places.filter((one) => one.point === point).map(({ day }) => day),
      );
  };
  const isBlocked = gaps
    .map(parseKey)
    .some(
      ({ point, day }) => day <= model.lastDay && books.joinedAfter.get(point) !== model.lastDay,
    );
  const { obstacle } = await site.call('data_previewWithdrawal', params);
  assert.equal(obstacle !== undefined, isBlocked, 'billed values need a replacement');
  if (isBlocked) {
    await assert.rejects(site.call('data_withdraw', params), { code: 'CONFLICT' });
    await refill();
  }
  await site.call('data_withdraw', params);
  deliveries.splice(deliveries.indexOf(delivery), 1);
  if (!isBlocked) await refill();
  for (const key of keys) model.values.set(key, findOther(key) ?? []);
}

/** The values of a day that an erased member shares with a successor are not modelled. */
const isModelled = ({ model }: SharingBooks, { values }: Delivery): boolean =>
  [...values.keys()].every((key) => !isHeld(model.erasedHolds, key) || !isHeld(model.holds, key));

function pickPlace(books: SharingBooks, random: Random) {
  const { model } = books;
  const day = Math.min(books.pickDay(random), books.delivered);
  const free = books.points.filter(
    (one) => isHeld(model.holds, `${one} ${day}`) && !isHeld(model.erasedHolds, `${one} ${day}`),
  );
  return { day, points: day < model.firstDay ? [] : random.some(free, 0.5) };
}

export const IMPORT_STEPS: Record<string, Step<SharingBooks>> = {
  async withdrawImport(books, random) {
    const [delivery] = random.one(books.deliveries.filter((one) => isModelled(books, one)));
    if (delivery !== undefined) await withdraw(books, delivery);
  },
  /** A wrong file replaces good values, and may be billed before it is noticed. */
  async withdrawMistake(books, random) {
    const { day, points } = pickPlace(books, random);
    if (points.length === 0) return;
    await books.deliver(points, [day]);
    const wrong = books.deliveries.at(-1) ?? assert.fail('the wrong file was imported');
    if (random.chance(0.4)) {
      await books.close(books.model.lastDay + 1, random);
      await checkCharges(books);
    }
    await withdraw(books, wrong);
  },
};

export const RARE_IMPORT_STEPS: Record<string, Step<SharingBooks>> = {
  /** The file is for an open day, and is withdrawn again, so the model does not change. */
  async mapPortalFile(books) {
    const { site } = books;
    const day = formatDay(books.delivered + 1);
    await books.passDays(Math.max(0, books.delivered + 2 - findToday()));
    const rows = [10, 11, 12].map((hour) => `${day} ${hour}:00;0,${hour}`);
    const upload = site.upload('portal.csv', `Zeit;Zuteilung\n${rows.join('\n')}\n`);
    const proposal = await site.call('data_inspect', { upload });
    const columns = proposal.mapping.columns.map((one, i) =>
      i === 1 ? { ...one, holds: 'consumption' as const, unit: 'kWh' as const } : one,
    );
    const held = (await site.call('data_points', {})).map(({ id }) => id);
    const point = held.find(
      (id) => !isGeneration(id) && isHeld(books.model.holds, `${id} ${books.delivered + 1}`),
    );
    await site.call('data_recognise', { upload });
    await site.call('data_preview', { uploads: [upload] });
    const mapping = { ...proposal.mapping, columns };
    const reading = { mapping, point, saveProfile: 'Portal', accept: ['jump' as const] };
    const [file] = await site.call('data_import', { uploads: [upload], reading });
    assert.deepEqual([file?.values.new, file?.totals[0]?.kWh], [3, '0.33']);
    const [entry] = (await site.call('data_imports', {})).imports;
    assert.deepEqual([entry?.id, entry?.name], [file?.source, 'portal.csv']);
    const preview = await site.call('data_previewWithdrawal', { ids: [entry?.id ?? 0] });
    assert.deepEqual(preview.profiles, ['Portal']);
    assert.equal((await site.call('data_withdraw', { ids: [entry?.id ?? 0] })).missing, 3);
    const toml = readText(await site.call('data_downloadProfile', { name: 'Portal' }));
    assert.match(toml, /Zuteilung/);
    await site.call('data_deleteProfile', { name: 'Portal' });
    assert.deepEqual(await site.call('data_profiles', {}), []);
  },
};
