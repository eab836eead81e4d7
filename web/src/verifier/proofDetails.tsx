// What the verifier says about a statement or a file of balances.
import type { JSX } from 'preact';
import { explainBalance, listBalanceLines } from '../../../bills/src/templates/v4/balanceLines.js';
import { spanWritten, timeWritten } from '../../../bills/src/statement/dates.js';
import type { Community, Fault, Told } from '../../../bills/src/statement/form.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { printFixed } from '../../../core/src/decimal.js';
import { explain } from '../../../messages/src/explanation.js';
import { useSentence } from '../console/kit/explained.js';
import { formatDecimals } from '../console/kit/explainedValues.js';
import { formatTime } from '../console/kit/format.js';
import { language } from '../show/language.js';
import { statementWords } from '../show/statementWords.js';
import type { Memory } from './memory.js';
import type { ProofContent, ProofResult } from './results.js';
import { cleanText, words } from './words.js';

type Status =
  | ('valid' | 'validIfCompared' | 'partly-verified')
  | ('invalid' | 'otherCommunity' | 'noGenesis' | 'obstacle');

export function judgeProof(result: ProofResult, { communities }: Memory): Status {
  const { chainId, content, hasFormerValidators } = result;
  if (content?.kind === 'refused') return 'invalid';
  const community = communities.find((one) => one.chainId === chainId);
  if (community === undefined && communities.length > 0) return 'otherCommunity';
  if (content === undefined) return 'noGenesis';
  if (content.kind === 'balances' && content.balances.length === 0) return 'obstacle';
  if (!community?.isCompared) return 'validIfCompared';
  return hasFormerValidators ? 'partly-verified' : 'valid';
}

const formatAmount = (amount: string, { currency }: Community, decimals = 2): string =>
  `${written(amount, decimals, language.value)}\u00a0${currency}`;

function Rows({ rows }: { readonly rows: readonly (readonly [string, string])[] }): JSX.Element {
  return (
    <dl>
      {rows.map(([name, value], index) => (
        <div key={index}>
          <dt>{cleanText(name)}</dt>
          <dd>{cleanText(value)}</dd>
        </div>
      ))}
    </dl>
  );
}

function Statement({ statement }: { readonly statement: Told }): JSX.Element {
  const { account, span, sum, balance, community } = statement;
  const [{ facts, proofs }, say] = [words(), statementWords().balance];
  const lines = (balance ? listBalanceLines(balance, say) : []).map(
    ({ label, time, amount, decimals }): [string, string] => [
      time === '' ? label : `${label} (${timeWritten(language.value, time)})`,
      formatAmount(amount, community, decimals),
    ],
  );
  return (
    <>
      <Rows
        rows={[
          [facts.issuer, community.name],
          [facts.account, account],
          [facts.period, spanWritten(language.value, span.from, span.to)],
          ...(balance ? lines : [[say.bills, formatAmount(sum.total, community)] as const]),
        ]}
      />
      <p class="small quiet">{balance ? explainBalance(balance, say) : proofs.noBalance}</p>
    </>
  );
}

function Balances(content: Extract<ProofContent, { kind: 'balances' }>): JSX.Element {
  const { community, wallMs, balances } = content;
  const format = (units: bigint): string =>
    formatAmount(printFixed(units, Number(community.moneyDecimals)), community);
  const rows = balances.map(({ account, available, locked, arrears }): [string, string] => [
    account,
    words().proofs.balance({
      available: format(available),
      locked: format(locked),
      arrears: format(arrears),
    }),
  ]);
  const time = formatTime(wallMs);
  return (
    <>
      <p class="issued">{cleanText(words().proofs.signed({ community: community.name, time }))}</p>
      <Rows rows={rows} />
    </>
  );
}

const MAX_FAULTS = 20;
const MAX_SHOWN = 60;

function Faults({ faults }: { readonly faults: readonly Fault[] }): JSX.Element {
  const lines = faults.slice(0, MAX_FAULTS).map(({ row, field, says, proved }) =>
    words().proofs.fault({
      field: row === undefined ? field : `${row} ${field}`,
      says: formatDecimals(says.slice(0, MAX_SHOWN)) || '\u2013',
      proved: formatDecimals(proved),
    }),
  );
  return (
    <>
      <p>{words().proofs.invalid}</p>
      <ul>
        {lines.map((line) => (
          <li key={line}>{cleanText(line)}</li>
        ))}
      </ul>
    </>
  );
}

interface DetailsProps {
  readonly result: ProofResult;
  readonly status: Status;
}

/** The figures of another community's file are not shown, because they may be anybody's. */
export function ProofDetails({ result, status }: DetailsProps): JSX.Element {
  const { content, hasFormerValidators } = result;
  const formatFinding = useSentence();
  if (content?.kind === 'refused') return <Faults faults={content.faults} />;
  if (status === 'otherCommunity') return <p>{words().proofs.otherCommunity}</p>;
  if (content === undefined) return <p>{words().proofs.noGenesis}</p>;
  if (status === 'obstacle') return <p>{words().causes.statement}</p>;
  return (
    <>
      {content.kind === 'statement' ? <Statement {...content} /> : <Balances {...content} />}
      {hasFormerValidators && <p>{formatFinding(explain('errors.verify.formerValidators'))}</p>}
    </>
  );
}
