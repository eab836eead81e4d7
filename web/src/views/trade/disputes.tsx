// The household's contracts or pairs of one settled period, each with a button to dispute it or
// with the state of its dispute (settlement 10).
import { useState } from 'preact/hooks';
import { tradePart } from '../../../../messages/generated/trade.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { energy } from '../../show/numbers.js';
import { statementWords } from '../../show/statementWords.js';
import { useTold } from '../../source/live.js';
import { who } from '../../source/who.js';
import { Sure } from '../market/bilateral/sure.js';
import { Neighbour, namePool } from '../market/neighbour.js';
import { tradeWords } from './words.js';

const words = selectWords(tradePart, 'disputes');

interface DisputesProps {
  readonly account: string;
  readonly market: string;
  readonly period: string;
}

export function Disputes({ account, market, period }: DisputesProps) {
  const [chosen, choose] = useState<string>();
  const span = { from: period, to: String(BigInt(period) + 1n) };
  const { value, again } = useTold('account_deliveries', { account, ...span });
  const maySign = who.value?.home !== undefined;
  const rows = (value?.value.deliveries ?? []).flatMap(({ dispute, ...row }) =>
    row.market !== market || dispute === 'unsupported' || (dispute === 'possible' && !maySign)
      ? []
      : [{ dispute, ...row }],
  );
  if (rows.length === 0) return null;
  const say = words();
  const { soldTo, boughtFrom } = tradeWords();
  return (
    <Section title={say.title}>
      <ul class="rows level">
        {rows.map(({ id, side, counterparty, energyWh, dispute, shared, isPool }) => (
          <li key={id}>
            <span>
              {side === 'sell' ? soldTo : boughtFrom}{' '}
              {isPool ? namePool() : <Neighbour account={counterparty} />}
              <span class="small quiet why">
                {energy(energyWh, 3)}
                {shared && ` · ${statementWords().parts.stages.shared}`}
              </span>
            </span>
            {dispute === 'possible' ? (
              <button type="button" class="soft" onClick={() => choose(id)}>
                {say.dispute}
              </button>
            ) : (
              <span class="figure">{say[dispute]}</span>
            )}
          </li>
        ))}
      </ul>
      {chosen !== undefined && (
        <Sure
          title={say.dispute}
          text={say.about}
          draft={{ kind: 'dispute', body: { market, period, contracts: [chosen] } }}
          onClose={() => {
            choose(undefined);
            again();
          }}
        />
      )}
    </Section>
  );
}
