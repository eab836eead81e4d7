// A statement that somebody has: dropped here or chosen, it is checked against the chain, and what
// was changed in it is named.
import { BadgeCheck, ShieldAlert, ShieldQuestionMark } from 'lucide-preact';
import { useState } from 'preact/hooks';
import type { FigureName } from '../../../../bills/src/statement/figures.js';
import { isFindingText } from '../../../../client/src/verify/findingForms.js';
import type { FindingVerdict } from '../../../../client/src/verify/findingVerdict.js';
import { check } from '../../belief/belief.js';
import type { BillVerdict, StatementTask } from '../../belief/messages.js';
import { defer } from '../../kit/deferred.js';
import { Section } from '../../kit/section.js';
import { language } from '../../show/language.js';
import { dayOf } from './span.js';
import type { Checked } from './statement.js';
import { billWords } from './words.js';
import { errorsPart } from '../../../../messages/generated/errors.js';
import { formatExplanation } from '../../../../messages/src/explanation.js';

/** A year by day has 2 MB. */
const MAX_BYTES = 16 << 20;
const PATIENCE_MS = 60_000;

/** Spreadsheets: whoever made one had the file that can be checked. */
const BARE = /\.(csv|tsv|ods|xlsx?)$/i;

/** Figures that the bill above names, too. */
const NAMED = new Map([
  ['boughtKwh', 'boughtNeighbours'],
  ['boughtMoney', 'boughtNeighbours'],
  ['soldKwh', 'soldNeighbours'],
  ['soldMoney', 'soldNeighbours'],
  ['gridCharge', 'boughtGrid'],
  ['gridCredit', 'soldGrid'],
  ['rewards', 'rewards'],
  ['fees', 'fees'],
  ['penalties', 'penalties'],
  ['total', 'sum'],
  ['gridOnly', 'gridOnly'],
] as const satisfies readonly (readonly [FigureName, string])[]);

function nameOf(field: string): string {
  const name = NAMED.get(field as never);
  return name === undefined ? field : billWords()[name];
}

interface Found {
  /** undefined: neither is known. */
  readonly holds?: boolean | 'partly';
  readonly said: readonly string[];
  /** Of the file that a home has saved with an alarm. */
  readonly finding?: FindingVerdict;
}

const FindingNote = defer(async () => (await import('./findingNote.js')).FindingNote);

const MAX_FAULTS = 20;

async function formatFaults(faults: BillVerdict['faults']): Promise<string[]> {
  if (faults.length === 0) return [];
  // Without its texts the verdict still stands.
  const part = await errorsPart[language.value]().catch(() => undefined);
  return part ? faults.map((fault) => formatExplanation(fault, part.messages, 'page')) : [];
}

function describeStanding({ isConfirmed, audits }: BillVerdict): string[] {
  const words = billWords();
  if (isConfirmed === undefined) return [];
  const signed = audits?.map((audit) => words.audited(audit)) ?? [];
  const none = audits?.length === 0 ? [words.notAudited] : [];
  return [isConfirmed ? words.nodeHasIt : words.nodeSilent, ...signed, ...none];
}

async function describeBill(verdict: BillVerdict): Promise<Found> {
  const { summary, faults, unchecked, limits, notices } = verdict;
  const { billValid, billInvalid, billPartly } = billWords();
  const holds = faults.length === 0 && (unchecked.length === 0 || 'partly');
  const open = holds ? [...unchecked, ...limits] : faults;
  const listed = await formatFaults(open.slice(0, MAX_FAULTS));
  if (open.length > MAX_FAULTS) listed.push('…');
  const title = holds === 'partly' ? billPartly : holds ? billValid : billInvalid;
  const standing = holds ? describeStanding(verdict) : [];
  const said = [title, summary, ...listed, ...notices, ...standing];
  return { holds, said: said.filter((text) => text !== '') };
}

async function readTask(file: File): Promise<StatementTask> {
  const common = { is: 'verify', language: language.value } as const;
  if ((await file.slice(0, 5).text()) !== '%PDF-') return { ...common, text: await file.text() };
  return { ...common, pdf: new Uint8Array(await file.arrayBuffer()) };
}

async function findIn(file: File): Promise<Found> {
  const { noStatement, noProofs, notNow, holds, changed, says } = billWords();
  if (BARE.test(file.name)) return { said: [noProofs] };
  if (file.size > MAX_BYTES) return { said: [noStatement] };
  const task = await readTask(file);
  if ('text' in task && isFindingText(task.text)) {
    const judged = await check({ is: 'finding', text: task.text }, PATIENCE_MS);
    const finding = judged.is === 'told' ? (judged.value as FindingVerdict | undefined) : undefined;
    return finding === undefined ? { said: [notNow] } : { said: [], finding };
  }
  const verdict = await check(task, PATIENCE_MS);
  if (verdict.is === 'told' && verdict.code === 'template1')
    return { said: [billWords().olderPdf] };
  if (verdict.is === 'told' && verdict.code === 'foreign')
    return { holds: false, said: [billWords().foreignPdf] };
  if (verdict.is === 'told' && verdict.code === 'UNKNOWN_TEMPLATE')
    return { said: [billWords().newerFile] };
  const bill = verdict.is === 'told' ? verdict.value?.bill : undefined;
  if (bill !== undefined) return describeBill(bill as unknown as BillVerdict);
  if (verdict.is !== 'proved') return { said: [verdict.is === 'told' ? notNow : noStatement] };
  const { statement, faults, seal } = verdict.value as unknown as Checked;
  if (faults.length === 0) {
    const { from, to } = statement.span;
    return {
      holds: true,
      said: [
        holds({ time: from === to ? from : `${from} – ${to}`, signers: Number(seal.signers) }),
      ],
    };
  }
  const places = faults.map(({ row = dayOf(Number(seal.timeMs)), field, says: said, proved }) =>
    says({ where: `${row}, ${nameOf(field)}`, says: said, proved }),
  );
  return { holds: false, said: [changed, ...places] };
}

function Finding({ holds, said: [first, ...rest] }: Found) {
  if (first === undefined) return null;
  if (holds === undefined) return <p class="field">{first}</p>;
  const Sign = holds === 'partly' ? ShieldQuestionMark : holds ? BadgeCheck : ShieldAlert;
  return (
    <div class={holds === 'partly' ? 'note partly' : holds ? 'note' : 'note alarm'}>
      <p class="sign">
        <Sign aria-hidden="true" />
        <b>{first}</b>
      </p>
      {rest.map((text) => (
        <p key={text} class="field">
          {text}
        </p>
      ))}
    </div>
  );
}

export function CheckFile() {
  const [found, tell] = useState<Found>({ said: [] });
  const { check: title, checkWhy, checkWhere, choose, proving } = billWords();
  const take = (files: FileList | null | undefined): void => {
    const file = files?.[0];
    if (file === undefined) return;
    tell({ said: [proving] });
    void findIn(file).then(tell);
  };
  return (
    <Section title={title}>
      <label
        class="drop"
        onDragOver={(event) => event.preventDefault()}
        onDrop={(event) => {
          event.preventDefault();
          take(event.dataTransfer?.files);
        }}
      >
        <span class="quiet">{checkWhy}</span>
        <span class="button soft">{choose}</span>
        <input
          class="sr"
          type="file"
          accept=".html,.json,.pdf"
          onChange={({ currentTarget }) => take(currentTarget.files)}
        />
      </label>
      <div role="status">
        <Finding {...found} />
        {found.finding && <FindingNote verdict={found.finding} />}
      </div>
      <p class="quiet field">{checkWhere}</p>
    </Section>
  );
}
