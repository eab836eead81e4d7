// The open disputes, each with its evidence and the commands that decide it (settlement 10).
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { Section } from '../../kit/section.js';
import { energy } from '../../show/numbers.js';
import { Neighbour, namePool } from '../market/neighbour.js';
import { formatMoment } from './market.js';
import { regulatorWords } from './words.js';

type Dispute = ResultOf<'regulator_overview'>['disputes'][number];

export function Disputes({ disputes }: { readonly disputes: readonly Dispute[] }) {
  if (disputes.length === 0) return null;
  return (
    <Section title={regulatorWords().disputes} isWide>
      {disputes.map((dispute) => (
        <DisputeNote key={dispute.id} dispute={dispute} />
      ))}
    </Section>
  );
}

const Command = ({ text }: { readonly text: string }) => (
  <p class="command">
    <code>busbar {text} --key KEY</code>
  </p>
);

function DisputeNote({ dispute }: { readonly dispute: Dispute }) {
  const say = regulatorWords();
  const { id, market, end, by, deliveredWh, holdsPayment, verifiers } = dispute;
  const registers = '--import KWH --export KWH --reason TEXT';
  return (
    <div class="note">
      <p>
        <b>
          {market}, {formatMoment(Number(end))}
        </b>{' '}
        · {say.traded({ kWh: energy(dispute.energyWh, 3) })}
        {deliveredWh !== null && ` · ${say.delivered({ kWh: energy(deliveredWh, 3) })}`}
        {verifiers !== null &&
          ` · ${say.voted({ fulfilled: verifiers.fulfilled, short: verifiers.short })}`}
      </p>
      {(['seller', 'buyer'] as const).map((side) => {
        const { account, meter, meteredWh, isSubstitute, isPool } = dispute[side];
        if (isPool)
          return (
            <p key={side}>
              {say[side]} {namePool()}
            </p>
          );
        return (
          <p key={side}>
            {say[side]} <Neighbour account={account} />
            {account === by && ` (${say.objects})`}:{' '}
            {(isSubstitute ? say.estimated : say.metered)({ kWh: energy(meteredWh, 3) })}{' '}
            <code class="small quiet" style={{ overflowWrap: 'anywhere' }}>
              {meter}
            </code>
          </p>
        );
      })}
      <p class="small field">{say.uphold}</p>
      <Command text={`contract resolve ${id}`} />
      <p class="small field">{holdsPayment ? say.refund : say.correct}</p>
      <Command
        text={
          holdsPayment
            ? `contract resolve ${id} --refund`
            : `correct METER --market ${market} --end ${end} ${registers}`
        }
      />
      <p class="small quiet field">
        {say.deadline({ time: formatMoment(Number(dispute.deadline)) })}
      </p>
    </div>
  );
}
