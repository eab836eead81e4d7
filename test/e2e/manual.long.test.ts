// The commands and emergency procedures of the operators' and households' guides, on installations
// that `busbar run` made in its default folder. The commands are read from the pages.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { noOtherMachine } from './launcher.js';
import { Computer, switchAllOff } from './manual/computer.js';
import { type GuideCommand, listBusbarCommands } from './manual/guides.js';
import * as neighbours from './manual/neighbours.js';
import * as prepaid from './manual/prepaid.js';
import * as sharing from './manual/sharing.js';

/** The pattern is matched against "PAGE: COMMAND". */
type Exceptions = readonly (readonly [pattern: RegExp, note: string])[];

/** These tests read the commands from the page too. */
const RUN_ELSEWHERE: Exceptions = [
  [
    /^several-machines: busbar (keys new|genesis|status|why|invite|home join|admit)/,
    'operate.long.test.ts',
  ],
  [/^ties: /, 'ties.long.test.ts'],
  [
    /^(home|trading-by-hand): .*--dir my-net|^home: busbar home (join|start|status)/,
    'pages.long.test.ts',
  ],
];

const NOT_RUN: Exceptions = [
  [/^sizing: busbar sim network/, 'simulations of up to minutes, which use no installation'],
  [/^several-machines: (busbar backup|docker compose)/, 'for hand-built nodes, or needs Docker'],
  [/^terminal: busbar setup$/, 'the alternative to busbar run'],
  [/^statement: .*--countersigned/, "needs a week of neighbours' signatures"],
  [/^meters: busbar meter gateway/, 'needs a meter on a serial port'],
  [/^dso-program: busbar grid run/, "needs the DSO's measurements and a trading reputation market"],
];

const onLinux = { skip: noOtherMachine };

/** Each step builds on those before it, so the first failure ends the scenario. */
function createSteps(t: TestContext) {
  t.after(switchAllOff);
  return async <Result>(name: string, work: () => Promise<Result>): Promise<Result> => {
    let result!: Promise<Result>;
    await t.test(name, async () => {
      result = work();
      await result;
    });
    return result;
  };
}

test('a sharing community survives each accident', onLinux, async (t) => {
  const step = createSteps(t);
  const first = new Computer('centre');
  const code = await first.found({ market: 'sharing', price: '0.12' });
  await step('a month is billed', () => sharing.billMonth(first));
  await step('a forgotten password', () => sharing.losePassword(first));
  await step('a full disk', () => sharing.fillDisk(first));
  await step('a damaged store', () => sharing.restoreDamagedStore(first));
  await step('a lost backup disk', () => sharing.loseBackupDisk(first, code));
  const centre = await step('a wrong clock', () => sharing.repairClock(first, code));
  const others = await step('neighbours validate', () => neighbours.addValidators(centre));
  await step('an audit', () => neighbours.auditBooks(centre, others[0]));
  await step('a lost centre', () => neighbours.loseCentre(centre, others, code));
  await step('a lost sign-state', () => neighbours.loseSignState(others));
});

test('a prepaid community and its home', onLinux, async (t) => {
  const step = createSteps(t);
  const centre = await prepaid.foundWithBug();
  const home = await step('a home joins', () => prepaid.admitHome(centre));
  await step('a parked period', () => prepaid.retryParked(centre, home));
  await step("the household's commands", () => prepaid.useHome(home));
  await step("a household's credit", () => prepaid.lendCredit(centre, home));
  await step('meters and books', () => prepaid.keepBooks(centre));
  await step('keys and markets', () => prepaid.changeMarkets(centre));
});

test('each command of a shell block was run, or is listed above', onLinux, (t) => {
  const commands = listBusbarCommands();
  const quote = ({ page, text }: GuideCommand): string => `${page}: ${text}`;
  const inBlocks = commands.filter(({ isInBlock }) => isInBlock);
  const left = inBlocks.filter(({ hasRun }) => !hasRun).map(quote);
  const select = (exceptions: Exceptions): string[] =>
    left.filter((line) => exceptions.some(([pattern]) => pattern.test(line)));
  const [elsewhere, notRun] = [select(RUN_ELSEWHERE), select(NOT_RUN)];
  const inline = commands.filter(({ isInBlock, hasRun }) => hasRun && !isInBlock);
  t.diagnostic(
    `${inBlocks.length} commands: ${inBlocks.length - left.length} run here, ` +
      `${elsewhere.length} elsewhere, ${notRun.length} not; also ${inline.length} of code spans`,
  );
  assert.deepEqual(
    left.filter((line) => ![...elsewhere, ...notRun].includes(line)),
    [],
  );
  for (const exception of [...RUN_ELSEWHERE, ...NOT_RUN])
    assert.notDeepEqual(select([exception]), [], `${exception[0]} is no longer needed`);
});
