// The reasons that go with each "worse off".
import type { JSX } from 'preact';
import { type Charges, explainLoss } from '../../../../client/src/my/loss.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { selectWords } from '../../show/language.js';
import { formatSmallMoney } from '../../show/smallMoney.js';

const words = selectWords(todayPart, 'loss');

interface LossProps {
  readonly saved: bigint | undefined;
  /** The periods or days that `saved` adds up. */
  readonly bills: readonly Charges<string>[];
}

export const describeLoss = ({ saved = 0n, bills }: LossProps): string =>
  explainLoss(saved, bills)
    .map(({ cause, amount }) => words()[cause]({ amount: formatSmallMoney(amount) }))
    .join(' ');

export function Loss(props: LossProps): JSX.Element | null {
  const text = describeLoss(props);
  return text === '' ? null : <p class="quiet">{text}</p>;
}
