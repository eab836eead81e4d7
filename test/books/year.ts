// Plans a random year, plays it, and shortens the plan of a year that failed.
import assert from 'node:assert/strict';
import { COMMUNITY } from '../../community/test/monthFiles.js';
import { PrepaidSite } from '../../community/test/prepaidSite.js';
import { DAY_MS } from '../../core/src/time.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { ACCIDENT_STEPS } from './accidentSteps.js';
import {
  catchUp,
  createFile,
  execute,
  readStatement,
  submitFile,
  submitFiles,
  writeStatement,
} from './bank.js';
import { checkAnnualAccounts } from './annualAccounts.js';
import type { Books, Step } from './books.js';
import { CHAIN_STEPS, RARE_CHAIN_STEPS } from './chainSteps.js';
import { CHARGE_STEPS } from './chargeSteps.js';
import { checkAccounts, checkCharges, checkReports, checkStep } from './checks.js';
import { talkToGrid } from './edaSteps.js';
import { ERASURE_STEPS } from './erasureSteps.js';
import { IMPORT_STEPS, RARE_IMPORT_STEPS } from './importSteps.js';
import { INBOX_STEPS } from './inboxSteps.js';
import { checkMemberStates } from './memberStates.js';
import { formatDay, PrepaidModel, parseDay, SharingModel } from './model.js';
import { MONEY_STEPS, RARE_MONEY_STEPS } from './moneySteps.js';
import { MONTH_STEPS } from './monthSteps.js';
import { OFFICE_STEPS, RARE_STEPS, verifyLastFee } from './officeSteps.js';
import { PAYER_STEPS } from './payerSteps.js';
import { Post } from './post.js';
import { PREPAID_STEPS, PrepaidBooks, RARE_PREPAID_STEPS } from './prepaid.js';
import { RestorableSite } from './restorableSite.js';
import {
  handOut,
  NamedGap,
  prepareRestores,
  RESTORE_STEPS,
  type RestoreBooks,
  count,
} from './restoreSteps.js';
import { LAST_TOUR_STEPS, RARE_SHARING_STEPS, SHARING_STEPS, SharingBooks } from './sharing.js';
import { TROUBLE_STEPS } from './troubleSteps.js';
import { findToday, Site, setClock, startSharing } from './site.js';

const RUNS = 4;
const QUARTER_DAYS = 91;
const MAX_STEPS_PER_RUN = 22;
/** Shortly before the turn of a year, a leap day, and the two changes of the clocks. */
const FIRST_DAYS = ['2026-12-27', '2028-02-25', '2027-03-25', '2027-10-27'];

const ROUTINE: Record<string, Step> = {
  /** Like a treasurer, it does not wait for the bank. */
  async close(books, random) {
    await books.close(books.model.lastDay + 1 + random.below(3), random);
    await checkCharges(books);
    if (random.chance(0.6)) await MONEY_STEPS.collect?.(books, random);
  },
  async closeQuarter(books, random) {
    await books.close(books.model.lastDay + QUARTER_DAYS, random);
    await checkCharges(books);
    await MONEY_STEPS.collect?.(books, random);
  },
  /** A month by the checklist. Nothing changes after its letters, so no notice is needed. */
  async followChecklist(books, random) {
    const { site, model, post } = books;
    if (post.isSilent) return;
    await execute(books, random);
    await books.prepareClose(model.lastDay + 1);
    writeStatement(books, random);
    await catchUp(books, random);
    if (books.isRestored) await site.call('bank_hold_lift', {});
    await post.tellAll();
    await books.close(model.lastDay + 1, random);
    const { run = 0 } = (await site.call('billing_runs', {})).runs[0] ?? {};
    const told = (await site.call('billing_documents', { run })).filter(
      ({ mail }) => mail !== 'needless',
    );
    await post.sendLetters();
    const isHeld = (await site.call('bank_summary', {})).isHeld;
    for (const kind of ['debit', 'payout'] as const) {
      const file = await createFile(books, { kind, run, waitsForNotice: true });
      const notices = await site.call('notices_list', {});
      const needless = notices.filter(({ member }) => told.some((row) => row.member === member));
      if (!isHeld) assert.deepEqual(needless, [], 'the files hold what the letters announced');
      if (file !== undefined) await submitFile(books, file.id);
    }
  },
  /** Only the calendar moves on: a prepaid chain would have to bill those days. */
  async wait(books, random) {
    await execute(books, random);
    if (books instanceof SharingBooks) await books.passDays(QUARTER_DAYS - 20);
  },
};

const SHARED = { ...MONEY_STEPS, ...CHARGE_STEPS, ...OFFICE_STEPS };
const KINDS = {
  sharing: {
    own: { ...SHARING_STEPS, ...ACCIDENT_STEPS },
    rare: { ...RARE_STEPS, ...RARE_MONEY_STEPS, ...RARE_SHARING_STEPS, ...RARE_IMPORT_STEPS },
  },
  prepaid: {
    own: { ...PREPAID_STEPS, ...CHAIN_STEPS },
    rare: { ...RARE_STEPS, ...RARE_MONEY_STEPS, ...RARE_PREPAID_STEPS, ...RARE_CHAIN_STEPS },
  },
  restores: { own: { ...SHARING_STEPS, ...RESTORE_STEPS }, rare: {} },
};

/** Each step draws from its own seed, so that it stays much the same when others are removed. */
export interface Plan {
  readonly seed: number;
  readonly kind: keyof typeof KINDS;
  /** For a year that is kept for an older fault: no letter is sent or read. */
  readonly isSilent?: boolean;
  readonly steps: readonly (readonly [name: string, seed: number])[];
}

export interface PlanOptions {
  /** Bills every day of the year. Otherwise a run has one to three days. */
  readonly isWhole: boolean;
  /** Plays each step in each quarter, and the rare ones once. */
  readonly isTour: boolean;
  /** Such a year sends no letter, so it gives no approval. */
  readonly isSilent: boolean;
}

function shuffle(names: readonly string[], random: Random): string[] {
  const drawn = names.map((name) => ({ name, place: random.next() }));
  return drawn.sort((a, b) => a.place - b.place).map(({ name }) => name);
}

/** They end a tour, so that the known faults are found where they were. */
const AUTOMATIC_TOURS = {
  sharing: ['fetchFolder', 'approveLate', 'queueOtherMails', 'fetchPrices', 'talkToGrid'],
  prepaid: ['approveStatement', 'approveAndStop'],
};

/** Lets approvals replace some closes, and adds one step with the inbox or the mail queue. */
function automate(steps: Plan['steps'], random: Random): Plan['steps'] {
  const changed = steps.map(
    ([name, seed]) => [name === 'close' && random.chance(0.3) ? 'approve' : name, seed] as const,
  );
  const name = random.pick(['fetchFolder', 'approveStatement', 'queueOtherMails']);
  return changed.toSpliced(random.below(steps.length), 0, [name, random.next()]);
}

/** Every third seed is a prepaid community. */
export function createPlan(seed: number, { isWhole, isTour, isSilent }: PlanOptions): Plan {
  const random = createRandom(seed);
  const kind = seed % 3 === 1 ? 'prepaid' : 'sharing';
  const { own, rare } = KINDS[kind];
  const all = Object.keys({ ...SHARED, ...own });
  // A year that leaves some kinds of step out has more of the others.
  const often = ['collect', 'settleByHand', 'execute', 'sendBack', 'transfer', 'reissue'];
  const chosen = [...often, ...random.some(all, 0.6)];
  const draw = (): string[] =>
    isTour
      ? shuffle(all, random)
      : Array.from({ length: random.below(MAX_STEPS_PER_RUN) }, () => random.pick(chosen));
  const troubles = Object.keys(TROUBLE_STEPS);
  const first = isTour ? troubles : random.one(troubles);
  const close = isWhole ? 'closeQuarter' : 'close';
  const quarters = Array.from({ length: RUNS - 1 }, () => [close, ...draw(), 'wait']);
  const names = [
    ...draw().slice(0, 5),
    ...first,
    ...quarters.flat(),
    ...(isTour ? Object.keys(rare) : []),
    close,
  ];
  const steps = names.map((name) => [name, random.next()] as const);
  // Drawn last, and for every second sharing year, so that known faults keep their seeds.
  if (kind === 'sharing' && (isTour || seed % 3 === 2))
    for (let run = 0; run < RUNS; run++)
      for (const name of Object.keys(IMPORT_STEPS))
        steps.splice(random.below(steps.length), 0, [name, random.next()]);
  for (let run = 0; run < (seed % 3 === 0 ? 0 : RUNS); run++)
    steps.splice(random.below(steps.length), 0, ['withdrawStatement', random.next()]);
  if (kind === 'sharing') steps.push(['correctErasedDay', random.next()]);
  steps.push(['followChecklist', random.next()]);
  if (kind === 'sharing' && isTour) steps.push(['raisePrices', random.next()]);
  for (let run = 0; run < (seed % 3 === 0 ? 0 : RUNS - 1); run++)
    steps.splice(random.below(steps.length - 1), 0, ['payAsPeopleDo', random.next()]);
  if (isSilent) return { seed, kind, steps };
  if (!isTour) return { seed, kind, steps: automate(steps, random) };
  for (const name of AUTOMATIC_TOURS[kind]) steps.push([name, random.next()]);
  return { seed, kind, steps };
}

/** The steps whose entries a treasurer can repeat from notes and statements. */
const REPEATABLE = [
  ...['collect', 'execute', 'transfer', 'catchUp', 'sendBack', 'changePrices', 'changeKey'],
  ...['changeStatus', 'move', 'joinLate', 'replaceValues', 'charge', 'reissueRun'],
  ...['addLastingFee', 'issueWithoutDisk', 'keepCopy', 'keepCopy', 'keepCopy'],
];

/** A sharing year with one or two restores, each after any step. */
export function createRestorePlan(seed: number): Plan {
  const random = createRandom(seed);
  const draw = () => Array.from({ length: random.below(8) }, () => random.pick(REPEATABLE));
  const names = Array.from({ length: RUNS - 1 }, () => ['close', ...draw(), 'wait']).flat();
  for (let left = 1 + random.below(2); left > 0; left--)
    names.splice(1 + random.below(names.length), 0, 'restore');
  const steps = [...names, 'close'].map((name) => [name, random.next()] as const);
  // Drawn last, and for every second year, so that known faults keep their seeds.
  if (seed % 2 === 1) steps.push(['loseBankFiles', random.next()]);
  steps.push(['followChecklist', random.next()]);
  return { seed, kind: 'restores', steps };
}

async function startBooks({ kind }: Plan, random: Random): Promise<Books> {
  const firstDay = parseDay(random.pick(FIRST_DAYS));
  setClock((firstDay - 0.5) * DAY_MS);
  if (kind === 'restores')
    return new SharingBooks(await RestorableSite.start(), new SharingModel(firstDay));
  if (kind === 'sharing')
    return new SharingBooks(new Site(await startSharing()), new SharingModel(firstDay));
  const consensus = {
    centreRetentionDays: random.pick([3, 8]),
    nodeRetentionDays: 2,
    noticeDays: 1,
  };
  return new PrepaidBooks(
    await PrepaidSite.start({ day: formatDay(firstDay - 1), correctionDays: 2, consensus }),
    new PrepaidModel(firstDay),
  );
}

async function begin(books: Books, { kind }: Plan, random: Random): Promise<void> {
  const { site, model } = books;
  const dueDays = kind === 'prepaid' ? 2 : 14;
  await site.call('settings_save', {
    ...COMMUNITY,
    vatId: 'ATU12345678',
    mail: 'office@example.org',
    dueDays,
  });
  await site.call('billing_setSchedule', { months: 3, firstDay: formatDay(model.firstDay) });
  await books.begin(random);
  await readStatement(books, writeStatement(books, random));
  await books.passDays(model.firstDay - findToday());
  if (kind === 'restores') await prepareRestores(books as RestoreBooks, random);
}

/** Collects what the last run billed, and compares every account with the truth. */
async function end(books: Books, random: Random): Promise<void> {
  await catchUp(books, random);
  // What a waiting file held too much or too little is settled by the next.
  for (let round = 0; round < 2; round++) {
    await submitFiles(books, random);
    await execute(books, random);
    await catchUp(books, random);
  }
  await books.post.tellAll();
  books.post.checkNothingExpected();
  await checkAccounts(books);
  checkStep(books);
  await checkMemberStates(books);
  await checkReports(books);
  await checkAnnualAccounts(books, random);
  if (!books.post.isSilent) await verifyLastFee(books);
  if ((await books.site.call('retention_get', {})).firstDay) count('years with expired blocks');
  if (!(books instanceof PrepaidBooks)) return;
  await books.checkPoints(random);
  const id = books.members[0]?.id ?? 0;
  await books.site.call('members_endMeter', { id, ...books.grid.readDisplay(id) });
}

export interface Failure {
  readonly error: Error;
  /** How many steps had begun. */
  readonly played: number;
  readonly trace: readonly string[];
}

export async function play(plan: Plan): Promise<Failure | undefined> {
  const random = createRandom(plan.seed + 1);
  const books = await startBooks(plan, random);
  if (plan.seed % 4 === 3) books.model.vatFactor = 0;
  const { own, rare } = KINDS[plan.kind];
  const steps = {
    ...ROUTINE,
    ...TROUBLE_STEPS,
    ...SHARED,
    ...IMPORT_STEPS,
    ...ERASURE_STEPS,
    ...PAYER_STEPS,
    ...INBOX_STEPS,
    ...MONTH_STEPS,
    talkToGrid,
    ...own,
    ...rare,
    ...LAST_TOUR_STEPS,
  } as Record<string, Step>;
  let played = 0;
  books.post = await Post.open(books);
  try {
    books.post.isSilent = plan.isSilent === true;
    if (plan.seed % 5 === 2) await books.site.call('billing_setSchedule', { netsDocuments: false });
    await begin(books, plan, random);
    for (const [name, seed] of plan.steps) {
      played++;
      books.site.trace.push(`- ${name}`);
      await steps[name]?.(books, createRandom(seed));
      checkStep(books);
      await checkMemberStates(books);
      if (plan.kind === 'restores') handOut(books as RestoreBooks);
    }
    await end(books, random);
    return undefined;
  } catch (error) {
    if (error instanceof NamedGap) return undefined;
    return { error: error as Error, played, trace: books.site.trace };
  } finally {
    await books.post.stop();
    await books.site.stop();
  }
}

const describeKind = ({ error }: Failure): string =>
  error.message.split('\n')[0]?.replace(/-?[\d.]+/g, '') ?? '';

/** Removes ever shorter stretches of steps, as long as the year fails in the same way. */
export async function shrink(plan: Plan, first: Failure, endMs: number): Promise<[Plan, Failure]> {
  let [steps, failure] = [plan.steps.slice(0, first.played), first];
  for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let at = 0; at < steps.length && performance.now() < endMs;) {
      const fewer = [...steps.slice(0, at), ...steps.slice(at + size)];
      const again = await play({ ...plan, steps: fewer });
      if (again && describeKind(again) === describeKind(first))
        [steps, failure] = [fewer.slice(0, again.played), again];
      else at += size;
    }
  return [{ ...plan, steps }, failure];
}
