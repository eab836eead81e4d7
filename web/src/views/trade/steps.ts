// What a delivery period brought for a home, as steps of a story: lines of one receipt belong
// together, and tell one thing.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

export type Entry = ResultOf<'account_period'>['entries'][number];

export type StepName =
  | 'sealed'
  | 'opened'
  | 'ordered'
  | 'withdrawn'
  | 'traded'
  | 'notTraded'
  | 'contract'
  | 'tieLocked'
  | 'tieTraded'
  | 'tieRefunded'
  | 'refused'
  | 'lost'
  | 'returned'
  | 'read'
  | 'paid'
  | 'settled'
  | 'corrected';

export interface Step {
  readonly name: StepName;
  /** The line that says most: its proof is that of the step. */
  readonly tells: Entry;
  /** Of that receipt. */
  readonly lines: readonly Entry[];
}

export const fieldOf = ({ fields }: Entry, name: string): string => String(fields[name] ?? '');
export const numberOf = (entry: Entry, name: string): number => Number(entry.fields[name] ?? 0);

export const isTieEvent = (line: Entry, ...events: readonly string[]): boolean =>
  line.kind === 'tie' && events.includes(fieldOf(line, 'event'));

/** The money and the fees of the contracts over ties that a settlement event takes into account. */
export function sumTies(steps: readonly Step[], settlement: Entry) {
  const last = steps.findIndex(({ lines }) => lines.includes(settlement));
  const lines = steps.slice(0, last + 1).flatMap((step) => step.lines);
  const sum = (event: string, field: string): number =>
    lines.reduce((all, line) => all + (isTieEvent(line, event) ? numberOf(line, field) : 0), 0);
  return { income: sum('sold', 'amount') - sum('bought', 'amount'), fees: sum('bought', 'fee') };
}

/** The shared energy that a settlement event includes. Money is income, without the fee. */
export function findShared(steps: readonly Step[], settlement: Entry) {
  const line = steps
    .find(({ lines }) => lines.includes(settlement))
    ?.lines.find(
      (one) => one.kind === 'shared' && fieldOf(one, 'version') === fieldOf(settlement, 'version'),
    );
  const read = (name: string): number => (line === undefined ? 0 : numberOf(line, name));
  const [soldWh, boughtWh, price] = [read('soldWh'), read('boughtWh'), read('price')];
  return { soldWh, boughtWh, price, money: (soldWh - boughtWh) * price };
}

/** The first rule that fits names the step; with the line that tells it. */
const RULES: readonly {
  readonly name: StepName;
  readonly tells: (line: Entry, stage: Stage) => boolean;
}[] = [
  {
    name: 'corrected',
    tells: (line) => line.kind === 'settlement' && numberOf(line, 'version') > 1,
  },
  { name: 'settled', tells: ({ kind }) => kind === 'settlement' },
  { name: 'tieTraded', tells: (line) => isTieEvent(line, 'sold', 'bought') },
  { name: 'tieLocked', tells: (line) => isTieEvent(line, 'locked') },
  { name: 'tieRefunded', tells: (line) => isTieEvent(line, 'refunded', 'writtenOff') },
  { name: 'traded', tells: ({ kind }) => kind === 'trade' },
  { name: 'contract', tells: ({ kind }) => kind === 'deal' },
  { name: 'refused', tells: ({ kind }) => kind === 'refused' },
  { name: 'lost', tells: ({ fields }) => fields.type === 'forfeit' },
  { name: 'read', tells: ({ kind }) => kind === 'reading' },
  {
    name: 'paid',
    tells: ({ fields }) => fields.type === 'energy' || fields.type === 'shared-energy',
  },
  { name: 'withdrawn', tells: ({ fields }, stage) => stage === 'sealing' && isBack(fields.type) },
  { name: 'returned', tells: ({ fields }, stage) => stage === 'over' && isBack(fields.type) },
  // A reveal moves the difference between bond and lock, which can go either way.
  {
    name: 'opened',
    tells: ({ fields }, stage) =>
      isBack(fields.type) || (stage === 'revealing' && fields.type === 'lock'),
  },
  { name: 'sealed', tells: ({ fields }) => fields.type === 'bond' },
  { name: 'ordered', tells: ({ fields }) => fields.type === 'lock' },
  { name: 'notTraded', tells: ({ fields }) => fields.type === 'unlock' },
];

const isBack = (type: unknown): boolean => type === 'bond-return';

interface Phase {
  readonly name: string;
  /** Chain ms. */
  readonly start: string;
  readonly end: string;
}

type Stage = 'sealing' | 'revealing' | 'over' | undefined;

/** The same journal entry means different things before, during and after a reveal phase. */
function findStage(phases: readonly Phase[], time: string): Stage {
  const names = phases
    .filter(({ start, end }) => Number(start) <= Number(time) && Number(time) < Number(end))
    .map(({ name }) => name);
  if (names.includes('reveal')) return 'revealing';
  if (phases.some(({ name, end }) => name === 'reveal' && Number(end) <= Number(time)))
    return 'over';
  return names.includes('declare') ? 'sealing' : undefined;
}

function stepOf(lines: readonly Entry[], phases: readonly Phase[]): Step | undefined {
  for (const { name, tells } of RULES) {
    const line = lines.find((one) => tells(one, findStage(phases, one.time)));
    if (line !== undefined) return { name, tells: line, lines };
  }
  return undefined;
}

/** Oldest first. `phases`: of the market in that period. */
export function stepsOf(entries: readonly Entry[], phases: readonly Phase[]): readonly Step[] {
  const receipts = new Map<string, Entry[]>();
  for (const entry of [...entries].reverse()) {
    const name = entry.place.replace(/:\d+$/, '');
    receipts.set(name, [...(receipts.get(name) ?? []), entry]);
  }
  return [...receipts.values()].flatMap((lines) => stepOf(lines, phases) ?? []);
}
