// Whom the page speaks for: the home whose keys trade, if one answers, and what the token may see.
import { signal } from '@preact/signals';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { MyHomeAnswer } from '../../../client/src/my/my.js';
import { unit } from '../show/numbers.js';
import { isMetered } from '../show/withoutTrading.js';
import { call, my, Refused } from './call.js';
import { changeSession, session } from './session.js';
import { parseClock } from '../../../client/src/agent/clock.js';
import { getTimeZone } from '../../../client/src/timeZone.js';

export interface Who {
  /** undefined: nobody trades for the reader here, as on the page of a node. */
  readonly home: MyHomeAnswer | undefined;
  /** Whose money and meter the page shows; undefined: nobody's. */
  readonly account: string | undefined;
  /** The chain has `sharing` markets and no others. */
  readonly onlySharing: boolean;
  readonly mayOperate: boolean;
  readonly mayOversee: boolean;
  /** The community's name. */
  readonly community: string;
}

/** undefined: not known yet. */
export const who = signal<Who | undefined>(undefined);
export const whoTrouble = signal<Refused | undefined>(undefined);

/** A home responds, but the page lacks what only a node can add. */
export const isHomeAlone = signal(false);

/** Only a home program has settings, and a paired phone may not change them. */
export const maySetUp = (): boolean =>
  who.value?.home?.keeper === 'home' && session.value.phone === undefined;

/** A demo's homes have no settings, but they check their bills too. */
export const maySeeAlarms = (): boolean => maySetUp() || who.value?.home?.keeper === 'demo';

async function homeIfThere(): Promise<MyHomeAnswer | undefined> {
  try {
    const home = await my('my_home', {});
    if (who.value === undefined) unit.value = home.chain;
    isHomeAlone.value = who.value === undefined;
    return home;
  } catch (error) {
    // A node has no such method.
    if (error instanceof Refused && error.code === 'NO_METHOD') return undefined;
    throw error;
  }
}

/** Days of a chain that runs faster than life are nobody's: they are those of UTC. */
async function unitOfChain(): Promise<typeof unit.value & { readonly name: string }> {
  const { name, money, clock } = await call('chain_parameters', {});
  return {
    name,
    currency: money.currency,
    priceDecimals: Number(money.priceDecimals),
    timeZone: getTimeZone({ clock: parseClock(clock) }),
  };
}

let asked = 0;

/** Asked again until somebody answers; the newest question counts. */
export async function findOut(): Promise<void> {
  asked += 1;
  const number = asked;
  try {
    const [home, { scopes, accounts }] = await Promise.all([
      homeIfThere(),
      call('session_get', {}),
    ]);
    // A home that begins with its chain could not know its id when it printed the link.
    if (home !== undefined && session.value.chain === '') changeSession({ chain: home.chain.id });
    const found = home?.chain ?? (await unitOfChain());
    const markets = home?.market ? [home.market] : (await call('market_list', {})).markets;
    if (number !== asked) return;
    unit.value = found;
    const haveAll = (trait: Parameters<typeof hasTrait>[1]): boolean =>
      markets.length > 0 && markets.every(({ mechanism }) => hasTrait(mechanism, trait));
    isMetered.value = haveAll('sharesByMeter');
    whoTrouble.value = undefined;
    isHomeAlone.value = false;
    who.value = {
      home,
      community: found.name,
      account: home?.account ?? accounts[0],
      onlySharing: haveAll('publishesBooks'),
      mayOperate: scopes.includes('operate'),
      mayOversee: scopes.includes('operate') || scopes.includes('oversee'),
    };
  } catch (error) {
    if (number !== asked) return;
    whoTrouble.value = error instanceof Refused ? error : new Refused('BUG', String(error));
    setTimeout(findOut, AGAIN_MS);
  }
}

const AGAIN_MS = 2000;

/** Whether the home's neighbours share what their contracts leave. */
export const hasResidualSharing = (): boolean => who.value?.home?.market?.residualSharing === true;
