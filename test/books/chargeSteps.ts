// Fees, free lines and cancellations, in either kind of community.
import { stopFiles } from './bank.js';
import type { Random } from '../../state/test/whole/random.js';
import { type Books, formatCents, type Step } from './books.js';
import { type Fee, formatDay, SharingModel } from './model.js';

const RATES = [0, 10, 20];

export async function saveFee(
  { site, model }: Books,
  fee: Omit<Fee, 'id'>,
  id?: number,
): Promise<void> {
  const { name, per, each, members } = fee;
  const saved = await site.call('fees_save', {
    id,
    changesFrom: formatDay(fee.from),
    name,
    per,
    each,
    members,
    amount: formatCents(fee.cents),
    vatPercent: `${fee.vat}`,
    from: formatDay(fee.from),
    until: fee.until === Infinity ? undefined : formatDay(fee.until),
  });
  model.fees = [...model.fees.filter((other) => other.id !== id), { ...fee, id: saved.id }];
}

export function drawFee(books: Books, random: Random): Omit<Fee, 'id'> {
  const per = random.pick(['month', 'year', 'once'] as const);
  const knowsPoints = books.model instanceof SharingModel;
  const from = books.pickDay(random) - random.pick([0, 40]);
  return {
    name: `Fee ${++books.serial}`,
    per,
    from,
    vat: random.pick(RATES) * books.model.vatFactor,
    cents: 100 + random.below(4000),
    each: knowsPoints && per !== 'once' && random.chance(0.4) ? 'point' : 'member',
    members: knowsPoints ? random.pick(['all', 'all', 'withMeter'] as const) : 'all',
    until: random.chance(0.8) ? Infinity : from + random.below(60),
  };
}

export const CHARGE_STEPS: Record<string, Step> = {
  async addFee(books, random) {
    await saveFee(books, drawFee(books, random));
    const mistaken = await books.site.call('fees_save', {
      name: 'Mistake',
      amount: '9',
      per: 'year',
      from: '2020-01-01',
    });
    await books.site.call('fees_remove', mistaken);
  },
  async correctFee(books, random) {
    const [fee] = random.one(books.model.fees);
    if (fee === undefined) return;
    if (random.chance(0.7))
      return saveFee(
        books,
        {
          ...fee,
          cents: 100 + random.below(4000),
          vat: random.pick(RATES) * books.model.vatFactor,
        },
        fee.id,
      );
    await books.site.call('fees_remove', { id: fee.id });
    books.model.fees = books.model.fees.filter((other) => other !== fee);
  },
  async joinWithoutMeter(books, random) {
    const payer = await books.addMember(random.chance(0.5));
    payer.since = books.pickDay(random);
    payer.until = random.chance(0.3) ? books.pickDay(random, payer.since) : undefined;
    const until = payer.until === undefined ? undefined : formatDay(payer.until);
    await books.site.call('fees_setMembership', {
      member: payer.id,
      since: formatDay(payer.since),
      until,
    });
  },
  async addLine({ site, model, members }, random) {
    const line = {
      member: random.pick(members).id,
      cents: random.pick([2500, 333, -500]),
      vat: random.pick(RATES) * model.vatFactor,
    };
    const { id, number } = await site.call('fees_addLine', {
      member: line.member,
      text: 'Goodwill <&>',
      isImmediate: random.chance(0.5),
      amount: formatCents(line.cents),
      vatPercent: `${line.vat}`,
    });
    if (random.chance(0.7)) model.lines.set(id, line);
    else if (number === undefined) await site.call('fees_withdrawLine', { id });
    else await site.call('billing_reissue', { number, reason: 'Not meant', reissue: false });
  },
  async reissue(books, random) {
    const { site, members } = books;
    const rows = (await site.call('billing_documents', {})).filter(
      ({ cancels, cancelledBy, member }) =>
        !cancels && !cancelledBy && members.some(({ id }) => id === member),
    );
    const [row] = random.one(rows);
    if (row === undefined) return;
    const target = random.chance(0.3) && row.run > 0 ? { run: row.run } : { number: row.number };
    const preview = random.chance(0.3) && (await site.call('billing_previewReissue', target));
    const stoppedFiles = preview ? stopFiles(books, preview.waitingFiles) : [];
    const wish = { ...target, reason: 'Wrong details', stoppedFiles };
    await site.call('billing_reissue', { ...wish, includesUnchanged: row.member % 2 === 0 });
  },
};
