// Carries an experiment out: each of its runs over the same homes. All are checked before the first
// one begins.
import { ProtocolError } from '../../../core/src/errors.js';
import { ownStrategy } from '../../../client/src/agent/strategy.js';
import { equip, checkDevicePrices } from '../demo/equip.js';
import { periodMsOf } from '../network/genesis.js';
import type { Result } from '../results/result.js';
import type { Working } from '../results/working.js';
import { comparisonOf, type NamedOutcome } from './comparison.js';
import { type Days, daysOf } from './days.js';
import type { Experiment, Run } from './experiment.js';
import { findRunVersion, found } from './founding.js';
import { outcomeOf } from './outcome.js';
import { trade, type Trial } from './trade.js';
import { findCheat } from './faults.js';
import { parseTerms } from '../../../client/src/agent/terms.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const GIVES = {
  strategy: 'It must return { side: "sell" or "buy", energyWh, price }, or undefined',
  forecast: 'It must return { low, likely, high } in Wh, or undefined',
};

/** Throws what is wrong with the data, a run or its code. */
export async function runExperiment(experiment: Experiment, working: Working): Promise<Result> {
  const { outcomes, notes } = await tradeRuns(experiment, working);
  return comparisonOf(outcomes, { title: experiment.title, notes });
}

/** The outcome of each run, and sentences about the data. Throws like `runExperiment`. */
export async function tradeRuns(
  experiment: Experiment,
  working: Working,
): Promise<{ readonly outcomes: readonly NamedOutcome[]; readonly notes: readonly string[] }> {
  const { seed, retail, feedIn, runs } = experiment;
  const days = daysOf(
    experiment.data,
    seed,
    runs.some(({ forecast }) => forecast !== undefined),
  );
  for (const run of runs) {
    if ((run.lostReveals || run.cheat?.withholds) && !hasTrait(run.market, 'sealsBids'))
      throw refusal(
        experiment,
        run,
        `${run.market} has no reveals: remove lostReveals and cheat.withholds`,
      );
    const { profiles, market } = trialOf(experiment, run, days);
    within(experiment, run, () => {
      const { priceDecimals } = found(profiles, market, seed).genesis;
      parseTerms(run.terms ?? {}, priceDecimals);
      checkDevicePrices(profiles, priceDecimals);
      if (run.cheat !== undefined) findCheat(profiles, run.cheat.home);
    });
  }
  const outcomes: NamedOutcome[] = [];
  let about = '';
  for (const run of runs) {
    const trial = trialOf(experiment, run, days);
    const { homes, source, periods } = trial.profiles;
    about = `${homes.length} homes (${source}); the grid charges ${retail} and pays ${feedIn}.`;
    let failed: string | undefined;
    const traded = await trade({
      ...trial,
      tell(event, home) {
        if (event.what === 'ownFile')
          failed ??= `its ${event.which} failed at ${home}: ${event.why}. ${GIVES[event.which]}`;
      },
      onSettled(done) {
        // A home would go on with the built-in one; figures of that would mislead.
        if (failed !== undefined) throw refusal(experiment, run, failed);
        working.show(`${run.name}, periods`, done, periods);
      },
    });
    const foresightError = run.forecast === undefined ? run.forecastError : undefined;
    const cheat = run.cheat && findCheat(trial.profiles, run.cheat.home).name;
    outcomes.push({
      name: run.name,
      market: run.market,
      cheat,
      foresightError,
      ...outcomeOf(traded),
    });
  }
  return { outcomes, notes: [about, ...days.notes] };
}

function trialOf(experiment: Experiment, run: Run, days: Days): Trial {
  const { seed, retail, feedIn } = experiment;
  const { market: mechanism, params, modules, strategy = ownStrategy, followers, forecast } = run;
  const { preset } = run;
  const format = findRunVersion(run);
  const plain = days.profilesIn(periodMsOf(mechanism));
  const stranger = followers?.find((name) => !plain.homes.some((home) => home.name === name));
  if (stranger !== undefined) throw refusal(experiment, run, `there is no home ${stranger}`);
  // Homes that know their profiles need no past.
  const homes = plain.homes.map((home) => (forecast ? home : { ...home, before: undefined }));
  return {
    market: { mechanism, retail, feedIn, params, modules, preset, format },
    profiles: within(experiment, run, () => equip({ ...plain, homes }, run, run.devices)),
    terms: run.terms,
    lostReveals: run.lostReveals,
    outages: run.outages,
    cheat: run.cheat,
    ...{ taste: { seed, error: run.forecastError }, forecast },
    strategyOf: (home) => (followers?.includes(home) === false ? ownStrategy : strategy),
  };
}

const refusal = ({ file }: Experiment, { name }: Run, why: string): ProtocolError =>
  new ProtocolError('FILE_FORMAT', `${file}: run ${name}: ${why}`, { file });

/** What the demo or a genesis file would refuse is told as a fault of the run. */
function within<T>(experiment: Experiment, run: Run, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw refusal(
      experiment,
      run,
      error.message.replace('--heat-pumps', 'heatPumps').replace(/^--|markets\[0\]\./g, ''),
    );
  }
}
