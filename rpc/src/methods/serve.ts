// The answers of one node, as the server of rpc takes them: bound to what the node shows of itself,
// with what a caller may not see left out.
import { isAnonymous } from '../../../core/src/anonymity.js';
import { decode } from '../../../core/src/codec/codec.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import type { Method, Methods } from '../server/method.js';
import type { NodePort } from '../server/ports.js';
import { ROSTERS, TALLIES } from '../../../state/src/confirmation/tables.js';
import { ACCOUNTS, TRADES } from '../../../state/src/schema.js';
import { readValue } from '../../../state/src/sheets/prove.js';
import { readerOf } from '../../../state/src/world.js';
import { asksAboutTrader, refuseOtherTrader } from './anonymous.js';
import { eventsOf, isEventFor } from './events.js';
import { meterOf } from './leaves/account.js';
import type { AnyMethod } from './method.js';
import { type Meters, sightOf } from './sight.js';
import { METHODS } from './table.js';
import type { NodeView } from './view.js';

const CLOCK_CODES: readonly string[] = ['CLOCK_UNCONFIRMED', 'CHAIN_AHEAD'];

export interface Served {
  readonly methods: Methods;
  readonly port: NodePort;
}

export function served(view: NodeView): Served {
  const meters: Meters = {
    meterOf: (participant) => meterOf(readerOf(view.world()), participant as AccountId)?.id,
    tradeAt(key) {
      const newest = view.stateOf(view.tip().height);
      return newest && readValue(newest, TRADES.kind, key);
    },
    listVerifiers(key) {
      const newest = view.stateOf(view.tip().height);
      const bytes = newest && readValue(newest, TALLIES.kind, key);
      const tally = bytes && decode(TALLIES.value, bytes, { maxBytes: MAX_LEAF_BYTES });
      const roster = tally?.roster && view.world().get(ROSTERS, tally.roster.number);
      return (tally?.verifiers ?? []).flatMap((i) => roster?.candidates[i]?.account ?? []);
    },
    isAnonymous: (market) => isAnonymous(view.chain, market),
    overseesTrade(account) {
      const role = view.world().get(ACCOUNTS, account)?.role;
      return role === 'grid' || role === 'regulator';
    },
  };
  const methods = Object.entries(METHODS).map(([name, method]) => {
    const served = bound(method, view, meters);
    return [name, asksAboutTrader(name, method.params) ? guard(served, meters) : served] as const;
  });
  return {
    methods: Object.fromEntries(methods),
    port: {
      unready: () => findUnreadiness(view),
      metrics: () => view.metrics(),
      events: (height) => eventsOf(view, height),
      unpackEvents: (height, last, budget) =>
        view.readArchived?.(() => void eventsOf(view, height)?.upTo(last), budget),
      eventsFor(session) {
        const sight = sightOf(session, meters);
        return sight && ((event) => isEventFor(event, sight));
      },
      finalHeight: () => view.tip().height,
      onFinal: (listener) => view.onFinal(() => listener()),
    },
  };
}

/** Even a chain that makes blocks ends no period while it is ahead of the clock. */
function findUnreadiness(view: NodeView): string | undefined {
  const clock = view.degraded().find((code) => CLOCK_CODES.includes(code));
  const trouble = view.syncing() ? 'behind' : view.trouble();
  if (clock === undefined) return trouble;
  return `${trouble ?? 'halted'} (${clock}: busbar why names the remedy)`;
}

const guard = (method: Method, meters: Meters): Method => ({
  ...method,
  call(caller, asked) {
    const sight = sightOf(caller.session, meters);
    if (sight !== undefined) refuseOtherTrader(asked, sight);
    return method.call(caller, asked);
  },
});

function bound(method: AnyMethod, view: NodeView, meters: Meters): Method {
  const { scope, params, isVital, precedesReveal, quick, print, forHomes } = method;
  // Vital methods read no old blocks, and some change the node.
  const run: AnyMethod['run'] = (_, asked, caller) =>
    isVital || view.runCall === undefined
      ? method.run(view, asked, caller)
      : view.runCall(
          (own) => method.run(own, asked, caller),
          caller.budget ?? caller.session.reads,
        );
  const common = { scope, params, isVital, precedesReveal, quick, print };
  if (forHomes === 'same') return { ...common, call: (caller, asked) => run(view, asked, caller) };
  return {
    ...common,
    call(caller, asked) {
      const sight = sightOf(caller.session, meters);
      if (sight !== undefined) method.screen?.(sight, asked);
      const answer = run(view, asked, { ...caller, sight });
      if (sight === undefined) return answer;
      if (answer instanceof Promise) return answer.then((value) => forHomes(value, sight, asked));
      return forHomes(answer, sight, asked);
    },
  };
}
