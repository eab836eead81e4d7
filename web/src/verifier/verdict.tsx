// The verdict of one dropped file.
import {
  BadgeCheck,
  Ban,
  FileKey,
  FileQuestionMark,
  ShieldAlert,
  ShieldQuestionMark,
} from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import { useSentence } from '../console/kit/explained.js';
import { formatSpan } from '../console/kit/format.js';
import { FindingDetails, findingWords } from '../kit/finding.js';
import { type Judgement, judgeInvoice } from './judge.js';
import { judgeProof, ProofDetails } from './proofDetails.js';
import type { FindingResult, InvoiceResult } from './results.js';
import {
  describeHistory,
  describeIssued,
  listChecked,
  listNotes,
  listUnchecked,
  listWarnings,
} from './sentences.js';
import {
  acceptRewrite,
  type Entry,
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
    ['IBAN', community.iban.replace(/.{4}(?=.)/g, '$& ')],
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
}

function Accepted(props: InvoiceProps & { readonly judgement: Judgement }): JSX.Element {
  const { file, result, judgement } = props;
  const { status, isCompared, cancelledBy } = judgement;
  const { lists } = words();
  const unchecked = listUnchecked(result, judgement, useSentence());
  const shown = status === 'valid' && !isCompared ? 'validIfCompared' : status;
  return (
    <Frame status={cancelledBy === undefined ? shown : 'cancelled'} file={file}>
      <p class="issued">{cleanText(describeIssued(result.document))}</p>
      {cancelledBy !== undefined && (
        <p>{cleanText(words().cancelledBy({ number: cancelledBy }))}</p>
      )}
      <Facts result={result} />
      <div class="alarm">
        <List title={lists.warnings} lines={listWarnings(result, judgement)} />
      </div>
      <List title={lists.checked} lines={listChecked(result, judgement)} />
      <List
        title={lists.unchecked}
        lines={isCompared ? unchecked : [words().uncompared, ...unchecked]}
      />
      <List title={lists.notes} lines={listNotes(result)} />
    </Frame>
  );
}

/** The figures of an invoice that is refused are not shown, because they may be anybody's. */
function Invoice({ file, result }: InvoiceProps): JSX.Element {
  const judgement = judgeInvoice(result, memory.value, shownInvoices.value);
  const { status } = judgement;
  const formatFinding = useSentence();
  if (status === 'valid' || status === 'partly-verified')
    return <Accepted file={file} result={result} judgement={judgement} />;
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

export function Verdict({ entry: { file, result } }: { readonly entry: Entry }): JSX.Element {
  if (result.kind === 'invoice') return <Invoice file={file} result={result} />;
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
    </Frame>
  );
}
