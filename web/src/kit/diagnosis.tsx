// The node's diagnosis in the reader's language, for Operate, the console and a neighbour's page.
// It only translates: the state, the cause and the margin are the node's.
import type { ComponentChildren, JSX } from 'preact';
import { healthPart } from '../../../messages/generated/health.js';
import { findMessage } from '../../../messages/src/lookup.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { bindPart } from '../show/language.js';
import { percent, seconds, time, whole } from '../show/numbers.js';
import { Section } from './section.js';

export const healthWords = bindPart(healthPart);

export type Diagnosis = NonNullable<ResultOf<'node_why'>['diagnosis']>;
export type Signers = ResultOf<'chain_signers'>;
type Cause = Diagnosis['others'][number];
type Validator = Diagnosis['validators'][number];

/** The page's own words say all about these. */
const TRANSLATED: ReadonlySet<string> = new Set(['peers', 'behind', 'vote', 'SIGN_STATE_ASSERTED']);

const formatMoment = (ms: string): string =>
  time(ms, { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });

export function describeState({ state, cause, validators }: Diagnosis): string {
  const { states } = healthWords();
  if (state === 'degraded' && cause?.code === 'missing')
    return states.missing({ count: validators.filter(({ reason }) => reason !== null).length });
  return states[state === 'cut off' ? 'cutOff' : state];
}

function describeMargin({ validators, quorum, tolerated }: Diagnosis): string {
  if (tolerated === null || validators.length < 2) return '';
  const { margin } = healthWords();
  const spare = Number(tolerated);
  const counts = { quorum, all: validators.length, able: Number(quorum) + spare };
  const outlook =
    spare < 0
      ? margin.short({ count: -spare })
      : spare > 0
        ? margin.spare({ count: spare })
        : margin.last;
  return `${margin.needs(counts)} ${outlook}`;
}

function describeReason(reason: string): string {
  const { reasons } = healthWords();
  return findMessage(reasons, reason) ?? reasons.other;
}

/** Who is missing, what to do, and the margin. */
function describeMissing(diagnosis: Diagnosis): readonly string[] {
  const words = healthWords();
  const missing = diagnosis.validators.filter(
    ({ reason, isOwn }) => reason !== null && (!isOwn || reason === 'starting'),
  );
  const facts = missing.map(({ name, reason, since }) => {
    const values = { name, reason: describeReason(reason ?? '') };
    return since === null
      ? words.missing(values)
      : words.missingSince({ ...values, time: formatMoment(since) });
  });
  const remedies = missing.map(
    ({ reason }) => findMessage(words.remedies, reason ?? '') ?? words.remedies.other,
  );
  return [...facts, [...new Set(remedies)].join(' '), describeMargin(diagnosis)];
}

interface CauseProps {
  readonly diagnosis: Diagnosis;
  readonly cause: Cause;
}

export function CauseText({ diagnosis, cause: { code, detail } }: CauseProps): JSX.Element {
  if (code === 'missing')
    return (
      <>
        {describeMissing(diagnosis).map((line) => (
          <span key={line} class="below">
            {line}
          </span>
        ))}
      </>
    );
  const { causes } = healthWords();
  return (
    <>
      {findMessage(causes, code) ?? causes.other}
      {!TRANSLATED.has(code) && (
        <span class="small below" lang="en">
          {detail}
        </span>
      )}
    </>
  );
}

/** Stands below the state: the one cause or the margin, and then what is independent of it. */
export function Causes({ diagnosis }: { readonly diagnosis: Diagnosis }): JSX.Element {
  const { cause, others, notices } = diagnosis;
  return (
    <div class="diagnosis" role="status" data-state={diagnosis.state}>
      {cause === null ? (
        <p class="quiet">{describeMargin(diagnosis)}</p>
      ) : (
        <p class={cause.code === 'behind' ? 'note' : 'note alarm'}>
          <CauseText diagnosis={diagnosis} cause={cause} />
        </p>
      )}
      {[...others, ...notices].map((other) => (
        <p key={other.detail} class="note">
          <CauseText diagnosis={diagnosis} cause={other} />
        </p>
      ))}
    </div>
  );
}

/** Returns an empty text for a validator without a counted block. */
export function describeShare(signers: Signers | undefined, name: string): string {
  const found = signers?.validators.find((one) => one.name === name);
  if (found === undefined) return '';
  const [signed, blocks] = [Number(found.signed), Number(found.blocks)];
  return healthWords().share({ signed, blocks, percent: percent(signed / blocks) });
}

const describeVoting = ({ reason }: Validator): string =>
  reason === null ? healthWords().voting : describeReason(reason);

interface ValidatorsProps {
  readonly diagnosis: Diagnosis;
  readonly signers: Signers | undefined;
}

export function Validators({ diagnosis, signers }: ValidatorsProps): JSX.Element {
  const { validators, quorum } = diagnosis;
  const words = healthWords();
  return (
    <Section title={words.validators}>
      <ul class="rows validators">
        {validators.map((one) => (
          <li key={one.name}>
            <span>
              <bdi>{one.name}</bdi> {one.isOwn && <span class="small quiet">{words.own}</span>}
              <span class="small quiet below">{describeShare(signers, one.name)}</span>
            </span>
            <span class={one.reason === null || one.reason === 'unknown' ? 'quiet' : 'alarm'}>
              {describeVoting(one)}
            </span>
          </li>
        ))}
      </ul>
      {Number(quorum) < validators.length && (
        <p class="small quiet">{words.usualShare({ quorum })}</p>
      )}
    </Section>
  );
}

interface BlocksProps {
  readonly signers: Signers | undefined;
  readonly Link: (props: { height: string; children: ComponentChildren }) => JSX.Element;
}

export function SignedBlocks({ signers, Link }: BlocksProps): JSX.Element | null {
  if (signers === undefined || signers.blocks.length === 0) return null;
  const words = healthWords();
  return (
    <Section title={words.blocks}>
      <ul class="rows signed-blocks">
        {signers.blocks.map(({ height, time: ms, round, signers: names }) => (
          <li key={height}>
            <span>
              <Link height={height}>{whole(Number(height))}</Link>{' '}
              <span class="small quiet">
                {seconds(ms)}
                {round !== '0' && `, ${words.rounds({ count: Number(round) + 1 })}`}
              </span>
            </span>
            <span class="small quiet">
              {words.signedBy({ names: [...names].sort().join(', ') })}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}
