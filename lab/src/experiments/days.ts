// The homes of an experiment over its days: from files, or invented from the seed.
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_EXPERIMENT_HOME_DAYS } from '../../../core/src/limits.js';
import { profilesOfDay, profilesSince } from '../data/day.js';
import { type Data, readData } from '../../../formats/src/intervals/folder.js';
import { understoodLines, understoodOf } from '../../../formats/src/portal/understood.js';
import { GENERATED_DAYS_BEFORE, generateProfiles, PERIODS_PER_DAY } from '../demo/generate.js';
import { cutProfiles, PROFILE_MS, type Profiles, resample } from '../demo/profiles.js';
import { DEFAULT_HOMES } from '../network/local.js';
import type { DataWanted } from './experiment.js';

export interface Days {
  /** How the files were read, for people. */
  readonly notes: readonly string[];
  /** In periods of a length, with what the meters counted before. */
  readonly profilesIn: (periodMs: number) => Profiles;
}

/** `hasPast`: somebody forecasts from it. Throws what reading the files does, and TOO_LARGE. */
export function daysOf(wanted: DataWanted, seed: number, hasPast: boolean): Days {
  const { path, season, day, days } = wanted;
  if (path !== undefined) {
    const data = readData(path, season, wanted);
    checkSize(wanted.homes ?? data.homes.length, days);
    const notes = understoodLines(understoodOf(data));
    return { notes, profilesIn: (periodMs) => readDays(data, wanted, periodMs) };
  }
  const { homes = DEFAULT_HOMES } = wanted;
  const last = day + days - 1;
  checkSize(homes, last);
  const daysBefore = hasPast ? GENERATED_DAYS_BEFORE : 0;
  const all = generateProfiles({ seed, homes, days: last, daysBefore });
  const [from, periods] = [(day - 1) * PERIODS_PER_DAY, days * PERIODS_PER_DAY];
  const cut = cutProfiles(all, { from, periods, periodMs: PROFILE_MS });
  const notes = ['The homes are synthetic, generated from the seed, not measured.'];
  return { notes, profilesIn: (periodMs) => resample(cut, periodMs) };
}

function checkSize(homes: number, days: number): void {
  if (homes * days <= MAX_EXPERIMENT_HOME_DAYS) return;
  const why = `${homes} homes times ${days} days exceeds ${MAX_EXPERIMENT_HOME_DAYS}`;
  throw new ProtocolError('TOO_LARGE', `${why}: choose fewer homes or days`);
}

export function readDays(
  data: Data,
  { day, days, homes, fill }: DataWanted,
  periodMs: number,
): Profiles {
  const first = profilesSince(data, { day, homes, fill, periodMs });
  const names = new Set(first.homes.map(({ name }) => name));
  const same = { ...data, homes: data.homes.filter(({ name }) => names.has(name)) };
  const all = [first];
  for (let next = day + 1; next < day + days; next++)
    all.push(profilesOfDay(same, { day: next, homes: names.size, fill, periodMs }));
  const joined = (home: number, what: 'loadWh' | 'pvWh' | 'importWh' | 'exportWh') =>
    all.flatMap((one) => one.homes[home]?.[what] ?? []);
  return {
    ...first,
    source: days === 1 ? first.source : `${data.source}, days ${day} to ${day + days - 1}`,
    periods: all.reduce((sum, { periods }) => sum + periods, 0),
    homes: first.homes.map((home, i) => ({
      ...{ ...home, hasPv: all.some((one) => one.homes[i]?.hasPv) },
      ...{ loadWh: joined(i, 'loadWh'), pvWh: joined(i, 'pvWh') },
      ...{ importWh: joined(i, 'importWh'), exportWh: joined(i, 'exportWh') },
    })),
  };
}
