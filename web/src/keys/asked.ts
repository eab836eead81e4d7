// Questions of the page to a home in its browser: from JSON to what code has. Their schemas
// (client/src/my/my.ts) check what comes from outside, and are large; the page sends what compiles.
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIn } from '../../../core/src/ids.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import type { Json } from '../../../rpc/src/protocol/encode.js';
import type { OwnHome } from './ownHome.js';

/** What is no text in code. */
const READ: Readonly<Record<string, (text: string) => unknown>> = {
  from: BigInt,
  to: BigInt,
  limit: BigInt,
  start: BigInt,
  energyWh: BigInt,
  price: BigInt,
  period: BigInt,
  sellFrom: BigInt,
  buyUpTo: BigInt,
  reserve: BigInt,
  seller: accountIn,
  buyer: accountIn,
};

/** What makes sense where no program of a home runs. */
const ANSWERED = [
  'my_home',
  'my_periods',
  'my_plan',
  'my_news',
  'my_terms',
  'my_wish',
  'my_send',
  'my_agree',
] as const;

const isAnswered = (method: string): method is (typeof ANSWERED)[number] =>
  (ANSWERED as readonly string[]).includes(method);

type Periods = MyMethods['my_periods']['result'];

/** No meter speaks to it: of a period it knows what was traded, and later what was settled. */
const knownIn = ({ periods }: Periods): Periods => ({
  periods: periods.filter(
    ({ money, soldWh, boughtWh }) => money !== null || soldWh !== '0' || boughtWh !== '0',
  ),
});

type Plans = MyMethods['my_plan']['result'];

/** Of other periods there is nothing to say: this home has no plans of its own. */
const wishesIn = ({ plans }: Plans): Plans => ({
  plans: plans.filter(({ side, state }) => side !== null || state === 'untraded'),
});

/** Throws NOT_SUPPORTED for what only the program of a home can do. */
export async function answerOf(
  { keeper, terms }: OwnHome,
  method: string,
  params: Readonly<Record<string, Json>>,
): Promise<unknown> {
  if (!isAnswered(method))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `${method}: only the home program supports this method`,
    );
  const read = Object.entries(params)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [
      name,
      method !== 'my_send' && typeof value === 'string' ? (READ[name]?.(value) ?? value) : value,
    ]);
  const answer = await keeper[method](Object.fromEntries(read) as never);
  if (method === 'my_terms') await terms.send(async (kind, body) => keeper.my_send({ kind, body }));
  if (method === 'my_plan') return wishesIn(answer as Plans);
  return method === 'my_periods' ? knownIn(answer as Periods) : answer;
}
