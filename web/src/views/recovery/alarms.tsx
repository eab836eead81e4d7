// What the home has found wrong with its bills or its chain, each with the one click that ends it.
import type { JSX } from 'preact';
import { SUBJECTS } from '../../../../client/src/audit/difference.js';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import { recoveryPart } from '../../../../messages/generated/recovery.js';
import { FORMATS } from '../../kit/difference.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { clock, energy, money, shortDay } from '../../show/numbers.js';
import { my } from '../../source/call.js';
import { hrefOf } from '../../source/route.js';
import { saveFile } from '../../source/save.js';
import { Problem, useAction } from '../settings/fields.js';
import { Signatures } from './signatures.js';

type Alarms = MyMethods['my_alarms']['result'];
type Bill = NonNullable<Alarms['bill']>;
type Chain = NonNullable<Alarms['chain']>;

const words = selectWords(recoveryPart, 'alarm');
const reasons = selectWords(recoveryPart, 'omissions');
const subjects = selectWords(recoveryPart, 'subjects');

interface ActionsProps {
  readonly file: Bill['file'];
  readonly label: string;
  readonly end: (() => Promise<void>) | undefined;
}

function Actions({ file, label, end }: ActionsProps): JSX.Element {
  const { isBusy, refused, run } = useAction();
  return (
    <>
      <Problem text={refused && sentenceOf(refused)} />
      <div class="actions">
        {file && (
          <button type="button" onClick={() => saveFile(file.name, 'application/json', file.text)}>
            {words().save}
          </button>
        )}
        {end && (
          <button type="button" aria-busy={isBusy} onClick={() => run(end)}>
            {label}
          </button>
        )}
      </div>
    </>
  );
}

type Row = readonly [label: string, left: string, right: string];

function Figures({
  titles,
  rows,
}: {
  titles: readonly string[];
  rows: readonly Row[];
}): JSX.Element {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{words().figure}</th>
          {titles.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([label, left, right]) => (
          <tr key={`${label}${left}`}>
            <th scope="row">{label}</th>
            <td>{left}</td>
            <td>{right}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

async function dismiss(): Promise<void> {
  await my('my_dismiss', {});
  location.hash = hrefOf('today');
}

export function BillAlarm({
  alarm,
  isHalted,
}: {
  readonly alarm: Bill;
  readonly isHalted: boolean;
}): JSX.Element {
  const say = words();
  const rows = alarm.differences.map(({ subject, expected, found, isLimit, startMs }): Row => {
    const format = FORMATS[SUBJECTS[subject]];
    const bound = BigInt(found) > BigInt(expected) ? '≤ ' : '≥ ';
    const when = startMs === undefined ? '' : `, ${shortDay(startMs)} ${clock(startMs)}`;
    return [
      `${subjects()[subject]}${when}`,
      (isLimit ? bound : '') + format(expected),
      format(found),
    ];
  });
  return (
    <Section title={say.billTitle}>
      <Figures titles={[say.expected, say.found]} rows={rows} />
      {alarm.count > rows.length && <p>{say.more({ count: alarm.count - rows.length })}</p>}
      <p class="quiet">
        {say.billAdvice} {isHalted ? say.halted : say.goesOn}
      </p>
      <Actions file={alarm.file} label={say.dismiss} end={dismiss} />
    </Section>
  );
}

/** Shows nothing in a community whose chain bills nothing. */
export function Checks({ agreedMs, omissions, confirmation }: Alarms): JSX.Element | null {
  const hasBills = agreedMs !== undefined || omissions.length > 0;
  if (!hasBills && confirmation === undefined) return null;
  const say = words();
  const when = agreedMs && `${shortDay(agreedMs)} ${clock(agreedMs)}`;
  return (
    <Section title={say.checksTitle}>
      {hasBills && <p>{when ? say.agreed({ when }) : say.notAgreed}</p>}
      {confirmation && <Signatures {...confirmation} />}
      {omissions.map((one) => (
        <p key={one} class="quiet">
          {reasons()[one]}
        </p>
      ))}
    </Section>
  );
}

interface ChainProps {
  readonly alarm: Chain;
  readonly accept: (block: { height: string; hash: string }) => Promise<void>;
}

export function ChainAlarm({ alarm: { other, file }, accept }: ChainProps): JSX.Element {
  const say = words();
  const { before, after } = other ?? {};
  const names = subjects();
  return (
    <Section title={say.chainTitle}>
      {other && before && after ? (
        <Figures
          titles={[say.before, say.after({ height: other.height })]}
          rows={[
            [names.balance, money(before.balance), money(after.balance)],
            [names.totalImportWh, energy(before.importWh, 3), energy(after.importWh, 3)],
            [names.totalExportWh, energy(before.exportWh, 3), energy(after.exportWh, 3)],
          ]}
        />
      ) : (
        <p>{say.unknown}</p>
      )}
      <p class="quiet">{say.chainAdvice}</p>
      <Actions
        file={file}
        label={say.accept}
        end={other && (() => accept({ height: other.height, hash: other.hash }))}
      />
    </Section>
  );
}
