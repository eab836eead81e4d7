// The verdict of one dropped file.
import {
  BadgeCheck,
  Ban,
  FileKey,
  FileQuestionMark,
  Gauge,
  ShieldAlert,
  ShieldQuestionMark,
} from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import { describeUnproved } from '../../../bills/src/document/verify.js';
import { type ComparedSeries, dropCompared } from '../../../bills/src/sharing/compare.js';
import { isRaise } from '../../../bills/src/sharing/raises.js';
import { useSentence } from '../console/kit/explained.js';
import { formatSpan } from '../console/kit/format.js';
import { FindingDetails, findingWords } from '../kit/finding.js';
import { type Judgement, judgeInvoice } from './judge.js';
import { judgeProof, ProofDetails } from './proofDetails.js';
import type { DownloadResult, FindingResult, InvoiceResult } from './results.js';
import {
  describeCompared,
  describeHistory,
  describeIssued,
  groupIban,
  listAlarms,
  listChecked,
  listNotes,
  listUnchecked,
  listWarnings,
} from './sentences.js';
import {
  acceptRewrite,
  type Entry,
  listCompared,
  memory,
  progress,
  shownInvoices,
  strangers,
} from './session.js';
import { cleanText, words } from './words.js';

/** Each status has its icon and its colour. Only a plain `valid` is green. */
const LOOKS = {
  valid: [BadgeCheck, 'good'],
  validIfCompared: [ShieldQuestionMark, 'open'],
  'partly-verified': [ShieldQuestionMark, 'open'],
  raised: [ShieldAlert, 'bad'],
  differs: [ShieldAlert, 'bad'],
  otherAccount: [ShieldAlert, 'open'],
  download: [Gauge, 'open'],
  cancelled: [Ban, 'open'],
  noGenesis: [FileQuestionMark, 'open'],
  obstacle: [FileQuestionMark, 'open'],
  genesis: [FileKey, 'open'],
  invalid: [ShieldAlert, 'bad'],
  otherCommunity: [ShieldAlert, 'bad'],
  rewritten: [ShieldAlert, 'bad'],
} as const;

interface FrameProps {
  readonly status: keyof typeof LOOKS;
  /** By default that of the status. */
  readonly title?: string;
  readonly file: File;
  readonly children: ComponentChildren;
}

function Frame({ status, title, file, children }: FrameProps): JSX.Element {
  const [Icon, tone] = LOOKS[status];
  return (
    <article class={`verdict ${tone}`} data-status={status}>
      <Icon aria-hidden="true" />
      <div>
        <h2>{title ?? words().status[status]}</h2>
        <p class="small quiet file">{cleanText(file.name)}</p>
        {children}
      </div>
    </article>
  );
}

const MAX_LISTED = 20;

/** English findings are written for the terminal, without a full stop. */
const endSentence = (text: string): string => (/[.。]$/.test(text) ? text : `${text}.`);

interface ListProps {
  readonly title: string;
  readonly lines: readonly string[];
}

function List({ title, lines }: ListProps): JSX.Element | null {
  const unique = [...new Set(lines)];
  if (unique.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {unique.slice(0, MAX_LISTED).map((line) => (
          <li key={line}>{cleanText(endSentence(line))}</li>
        ))}
        {unique.length > MAX_LISTED && (
          <li>{words().more({ count: unique.length - MAX_LISTED })}</li>
        )}
      </ul>
    </>
  );
}

function Facts({ result }: { readonly result: InvoiceResult }): JSX.Element {
  const { community, member, from, to } = result.document;
  const { facts } = words();
  const rows = [
    [facts.issuer, community.name],
    ['IBAN', groupIban(community.iban)],
    [facts.addressee, member.name],
    [facts.period, from <= to ? formatSpan({ from, to }) : ''],
    [facts.account, result.account ?? ''],
  ] as const;
  return (
    <dl>
      {rows
        .filter(([, value]) => value !== '')
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{cleanText(value)}</dd>
          </div>
        ))}
    </dl>
  );
}

interface InvoiceProps {
  readonly file: File;
  readonly result: InvoiceResult;
  /** With the member's downloads on the page. */
  readonly compared: readonly ComparedSeries[];
}

type AcceptedProps = InvoiceProps & { readonly judgement: Judgement };

const isDiffering = ({ differences }: ComparedSeries): boolean => differences.length > 0;

/** The heading names what matters most. */
function selectStatus({ result, judgement, compared }: AcceptedProps): FrameProps['status'] {
  const { status, isCompared, cancelledBy, otherAccount } = judgement;
  if (cancelledBy !== undefined) return 'cancelled';
  if (compared.some(isDiffering)) return 'differs';
  if (result.unchecked.some(isRaise)) return 'raised';
  if (status !== 'valid') return status;
  if (!isCompared) return 'validIfCompared';
  return otherAccount === undefined ? status : 'otherAccount';
}

function Accepted(props: AcceptedProps): JSX.Element {
  const { file, result, judgement, compared } = props;
  const { isCompared, cancelledBy } = judgement;
  const { lists } = words();
  const format = useSentence();
  const describe = (fits: (one: ComparedSeries) => boolean): string[] =>
    compared.filter(fits).map(describeCompared);
  const unchecked = [
    ...(isCompared ? [] : [words().uncompared]),
    ...listUnchecked(result, judgement, format),
    ...describe((one) => one.compared === 0),
  ];
  const warnings = [
    ...describe(isDiffering),
    ...listAlarms(result, judgement).map(format),
    ...listWarnings(result, judgement),
  ];
  const agreeing = describe((one) => one.compared > 0 && !isDiffering(one));
  const sum = result.unchecked.length > 0 ? describeUnproved(result.sums) : undefined;
  return (
    <Frame status={selectStatus(props)} file={file}>
      <p class="issued">{cleanText(describeIssued(result.document))}</p>
      {sum && <p class="issued">{cleanText(endSentence(format(sum)))}</p>}
      {cancelledBy !== undefined && (
        <p>{cleanText(words().cancelledBy({ number: cancelledBy }))}</p>
      )}
      {result.notes.map(format).map((note) => (
        <p key={note}>{cleanText(endSentence(note))}</p>
      ))}
      <div class="alarm">
        <List title={lists.warnings} lines={warnings} />
      </div>
      <Facts result={result} />
      <List title={lists.checked} lines={[...listChecked(result, judgement), ...agreeing]} />
      <List title={lists.unchecked} lines={unchecked} />
      <List title={lists.notes} lines={listNotes(result, judgement)} />
    </Frame>
  );
}

function Download(props: { readonly file: File; readonly result: DownloadResult }): JSX.Element {
  const { comparisons, notes } = props.result;
  return (
    <Frame status="download" file={props.file}>
      <p>{words().download.read({ count: comparisons.length })}</p>
      <List title={words().lists.notes} lines={notes.map(useSentence())} />
    </Frame>
  );
}

/** The figures of an invoice that is refused are not shown, because they may be anybody's. */
function Invoice({ file, result: given, compared }: InvoiceProps): JSX.Element {
  const result = { ...given, unchecked: dropCompared(given.unchecked, compared) };
  const judgement = judgeInvoice(result, memory.value, shownInvoices.value);
  const { status } = judgement;
  const formatFinding = useSentence();
  if (status === 'valid' || status === 'partly-verified')
    return <Accepted file={file} result={result} judgement={judgement} compared={compared} />;
  const isRewritten = status === 'rewritten';
  return (
    <Frame status={status} file={file}>
      {isRewritten && <p>{describeHistory(judgement, status).map(cleanText)}</p>}
      <p>{words().advice[status]}</p>
      <List title={words().lists.faults} lines={result.faults.map(formatFinding)} />
      {isRewritten && (
        <button
          type="button"
          class="soft"
          disabled={progress.value.total > 0}
          onClick={acceptRewrite}
        >
          {words().accept}
        </button>
      )}
    </Frame>
  );
}

function Finding({
  file,
  result,
}: {
  readonly file: File;
  readonly result: FindingResult;
}): JSX.Element {
  const { chainId, verdict } = result;
  const { communities } = memory.value;
  const community = communities.find((one) => one.chainId === chainId);
  const say = findingWords();
  if (chainId !== '' && community === undefined && communities.length > 0)
    return (
      <Frame status="otherCommunity" file={file}>
        <p>{say.refused.otherChain}</p>
      </Frame>
    );
  if (verdict === undefined)
    return (
      <Frame status="noGenesis" file={file}>
        <p>{say.noGenesis}</p>
      </Frame>
    );
  const isProved = 'height' in verdict;
  return (
    <Frame
      status={isProved ? 'invalid' : 'obstacle'}
      title={say.titles[verdict.status]}
      file={file}
    >
      <FindingDetails verdict={verdict} />
      {isProved && <p>{say.advice}</p>}
      <List
        title={words().lists.unchecked}
        lines={isProved && !community?.isCompared ? [words().uncompared] : []}
      />
    </Frame>
  );
}

export function Verdict({ entry: { id, file, result } }: { readonly entry: Entry }): JSX.Element {
  const format = useSentence();
  if (result.kind === 'invoice')
    return <Invoice file={file} result={result} compared={listCompared(id)} />;
  if (result.kind === 'download') return <Download file={file} result={result} />;
  if (result.kind === 'proof') {
    const status = judgeProof(result, memory.value);
    return (
      <Frame status={status} file={file}>
        <ProofDetails result={result} status={status} />
      </Frame>
    );
  }
  if (result.kind === 'finding') return <Finding file={file} result={result} />;
  if (result.kind === 'genesis') {
    const isOther = strangers.value.some(({ chainId }) => chainId === result.community.chainId);
    return (
      <Frame status={isOther ? 'otherCommunity' : 'genesis'} file={file}>
        <p>{words().advice[isOther ? 'otherGenesis' : 'genesis']}</p>
      </Frame>
    );
  }
  return (
    <Frame status={result.kind === 'forgery' ? 'invalid' : 'obstacle'} file={file}>
      <p>{words().causes[result.cause]}</p>
      {result.kind === 'forgery' && <p>{words().advice.invalid}</p>}
      {result.kind === 'obstacle' && result.why && (
        <p class="small quiet">{cleanText(format(result.why))}</p>
      )}
    </Frame>
  );
}
