// What do I pay or get, and why? The amount of a month or a day, what it is made of, and its days
// or hours, each of which opens. All of it is proved before it is shown.
import type { Statement } from '../../../../bills/src/statement/form.js';
import { negate, SIDES, STAGES, splitSum } from '../../../../bills/src/statement/parts.js';
import { Lead } from '../../kit/lead.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { SharingNote, isOnlySharing } from '../../kit/sharing.js';
import { amountText, day, energyText, month } from '../../show/numbers.js';
import { statementWords } from '../../show/statementWords.js';
import { hasAlarm } from '../../source/attention.js';
import { isAway } from '../../source/call.js';
import { hrefOf, route } from '../../source/route.js';
import { who } from '../../source/who.js';
import { Balance } from './balance.js';
import { CheckFile } from './checkFile.js';
import { Keep } from './keep.js';
import { PeriodsOf } from './periods.js';
import { Recomputed } from './recomputed.js';
import { beside, isTime, spanOf, startOf } from './span.js';
import { useToday } from './today.js';
import { type Billed, useStatement } from './statement.js';
import { Ties } from './ties.js';
import { billWords } from './words.js';

export function BillView() {
  const { account } = who.value ?? {};
  const now = useToday();
  const onlySharing = isOnlySharing();
  return (
    <>
      {onlySharing && <SharingNote />}
      {!onlySharing && account !== undefined && now !== undefined && (
        <OwnBill account={account} today={now.today} aheadMs={now.aheadMs} />
      )}
      <CheckFile />
    </>
  );
}

interface OwnProps {
  readonly account: string;
  /** As 2026-12-22: a page may be looked at for months. */
  readonly today: string;
  readonly aheadMs: number;
}

function OwnBill({ account, today, aheadMs }: OwnProps) {
  const [asked = ''] = route.value.rest;
  const name = isTime(asked) ? asked : today.slice(0, 7);
  const span = spanOf(name, today);
  const isOpen = span.to === today;
  const billed = useStatement(account, span, isOpen);
  const { before, after, proving } = billWords();
  return (
    <>
      <nav class="top" aria-label={timeOf(name)}>
        <a href={hrefOf('bill', [beside(name, -1)])}>{before}</a>
        <b>{timeOf(name)}</b>
        {beside(name, 1) <= today ? (
          <a href={hrefOf('bill', [beside(name, 1)])}>{after}</a>
        ) : (
          <span />
        )}
      </nav>
      {billed === undefined ? (
        <p class="quiet" role="status">
          {isAway.value ? '' : proving}
        </p>
      ) : (
        <Shown {...{ billed, name, isOpen, aheadMs }} />
      )}
    </>
  );
}

const timeOf = (name: string): string => (name.length === 10 ? day : month)(startOf(name));

interface ShownProps {
  readonly billed: Billed;
  readonly name: string;
  readonly isOpen: boolean;
  readonly aheadMs: number;
}

function Shown({ billed, name, isOpen, aheadMs }: ShownProps) {
  const say = billWords();
  const { statement, isNothing, firstDay, seal } = billed;
  if (firstDay !== undefined) return <p>{say.expired({ day: firstDay })}</p>;
  // The page says for all views that nobody answers: the bill itself may be well.
  if (statement === undefined && isAway.value) return null;
  const unproved = hasAlarm.value ? say.disputed : say.unproved;
  if (statement === undefined) return <Lead isWords>{isNothing ? say.nothing : unproved}</Lead>;
  const { sum, settledUntil } = statement;
  const time = isOpen ? say.soFar({ time: timeOf(name) }) : timeOf(name);
  const isDebt = sum.total.startsWith('-');
  const isMore = sum.saved.startsWith('-');
  const bare = (amount: string): string => amountText(amount.replace('-', ''));
  return (
    <>
      <Lead text={({ figure }) => (isDebt ? say.spent : say.earned)({ figure, time })}>
        {bare(sum.total)}
      </Lead>
      <p class="quiet">
        {(isMore ? say.more : say.less)({ amount: bare(sum.saved) })}
        <Seal seal={seal} />
      </p>
      {isOpen && (
        <p class="small quiet">{say.settledUntil({ time: settledUntil.replace('T', ' ') })}</p>
      )}
      {who.value?.home !== undefined && (
        <Recomputed fromMs={startOf(name) - aheadMs} toMs={startOf(beside(name, 1)) - aheadMs} />
      )}
      <Section title={say.madeOf}>
        <Parts statement={statement} />
        {statement.shared && <p class="small quiet">{statementWords().parts.explanation}</p>}
      </Section>
      {statement.ties !== undefined && <Ties ties={statement.ties} />}
      {statement.balance !== undefined && <Balance balance={statement.balance} />}
      <Rows statement={statement} />
      {name.length === 10 && <PeriodsOf name={name} aheadMs={aheadMs} />}
      <Keep billed={billed} name={name} />
    </>
  );
}

type PartRow = readonly [label: string, kWh: string | undefined, amount: string];

function listEnergyRows(statement: Statement): readonly PartRow[] {
  const parts = splitSum(statement);
  if (parts !== undefined)
    return SIDES.flatMap((side) =>
      STAGES.map((stage): PartRow => {
        const { kwh, money } = parts[side][stage];
        const amount = side === 'bought' ? negate(money) : money;
        return [statementWords().parts[side][stage], kwh, amount];
      }),
    );
  const [say, { sum }] = [billWords(), statement];
  return [
    [say.boughtNeighbours, sum.boughtKwh, `-${sum.boughtMoney}`],
    [say.soldNeighbours, sum.soldKwh, sum.soldMoney],
    [say.boughtGrid, undefined, `-${sum.gridCharge}`],
    [say.soldGrid, undefined, sum.gridCredit],
  ];
}

function Parts({ statement }: { readonly statement: Statement }) {
  const [say, { sum }] = [billWords(), statement];
  const rows: readonly PartRow[] = [
    ...listEnergyRows(statement),
    [say.rewards, undefined, sum.rewards],
    [say.fees, undefined, `-${sum.fees}`],
    [say.penalties, undefined, `-${sum.penalties}`],
  ];
  return (
    <ul class="rows">
      {rows
        .filter(([, , amount]) => /[1-9]/.test(amount))
        .map(([label, kWh, amount]) => (
          <li key={label}>
            <span>
              {label}
              {kWh !== undefined && <span class="small quiet"> {energyText(kWh)}</span>}
            </span>
            <span class="figure">{amountText(amount)}</span>
          </li>
        ))}
      <li>
        <b>{say.sum}</b>
        <span class="figure">{amountText(sum.total)}</span>
      </li>
      <li class="quiet">
        <span>{say.gridOnly}</span>
        <span class="figure">{amountText(sum.gridOnly)}</span>
      </li>
    </ul>
  );
}

/** Days of a month open; hours of a day are the last sums before single periods. */
function Rows({ statement: { rows } }: { readonly statement: Statement }) {
  const { days, hours, used, gave } = billWords();
  const settled = rows.filter(({ periods }) => periods !== '0');
  const isHours = rows[0]?.of.includes('T') === true;
  return (
    <Section title={isHours ? hours : days}>
      <ul class="rows">
        {settled.map(({ of, importKwh, exportKwh, total }) => {
          const row = (
            <>
              <span>
                {isHours ? of.slice(11) : day(startOf(of))}
                <span class="small quiet">
                  {' '}
                  {Number(importKwh) < Number(exportKwh)
                    ? gave({ kWh: energyText(exportKwh) })
                    : used({ kWh: energyText(importKwh) })}
                </span>
              </span>
              <span class="figure">{amountText(total)}</span>
            </>
          );
          return <li key={of}>{isHours ? row : <a href={hrefOf('bill', [of])}>{row}</a>}</li>;
        })}
      </ul>
    </Section>
  );
}
