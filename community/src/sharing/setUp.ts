// Ties a register to a `sharing` market, and keeps who issues the invoices.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { SHARING_KEYS } from '../../../core/src/sharing.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { InvoiceData } from '../../../bills/src/sharing/bill.js';
import { createLocalDay, findLocalDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import { marketOf } from '../../../operator/src/participant/marketNow.js';
import { readCommunity, writeCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { MAX_FIELD_CHARS } from '../register/limits.js';
import {
  findSettings,
  readSettings,
  recordImportedShares,
  type Settings,
  writeSettings,
} from '../register/settings.js';
import { CHAIN_META } from './books.js';
import { listRuns } from './frozen.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/** What is left out stays as it is. */
export interface SetUp {
  readonly zone?: string | undefined;
  readonly key?: string | undefined;
  /** The first day of `key`, which may be closed. */
  readonly keyFrom?: string | undefined;
  /** A key other than `as-delivered`, or `none`. */
  readonly fallbackKey?: string | undefined;
  readonly market?: string | undefined;
  readonly name?: string | undefined;
  readonly address?: string | undefined;
  readonly vatId?: string | undefined;
  readonly iban?: string | undefined;
}

export type Issuer = InvoiceData['issuer'];

export function readIssuer(register: Register): Issuer {
  const { name, address, vatId, iban } = readCommunity(register);
  return { name, address, vatId, iban };
}

function selectMarket(parameters: Parameters, id: string | undefined) {
  const all = id === undefined ? parameters.markets : [marketOf({ parameters }, id)];
  const [market, ...others] = all.filter((one) => hasTrait(one.mechanism, 'publishesBooks'));
  if (others.length > 0)
    throw new ExplainedError('USAGE', explain('errors.sharing.severalMarkets'));
  if (market !== undefined) return market;
  const why =
    id === undefined
      ? explain('errors.sharing.noMarket')
      : explain('errors.sharing.otherMechanism', { market: id });
  throw new ExplainedError('WRONG_MECHANISM', why);
}

const FALLBACK_KEYS = ['dynamic', 'static', 'priority', 'none'] as const;

function parseFallbackKey(given: SetUp, old?: Settings): Pick<Settings, 'fallbackKey'> {
  const text = given.fallbackKey ?? (old === undefined ? 'dynamic' : (old.fallbackKey ?? 'none'));
  const fallbackKey = FALLBACK_KEYS.find((one) => one === text);
  if (fallbackKey === undefined)
    throw new ProtocolError('USAGE', `--fallback-key: expected one of ${FALLBACK_KEYS.join(', ')}`);
  return fallbackKey === 'none' ? {} : { fallbackKey };
}

function createSettings(parameters: Parameters, given: SetUp, old?: Settings): Settings {
  const market = selectMarket(parameters, given.market ?? old?.market);
  const zone = given.zone ?? old?.zone;
  // The chain takes only such names, and Intl also knows offsets such as +01:00.
  if (zone === undefined || !/^[A-Za-z][A-Za-z0-9_+/-]*$/.test(zone))
    throw new ExplainedError('USAGE', explain('errors.sharing.noZone'));
  const key = SHARING_KEYS.find((one) => one === (given.key ?? old?.key ?? 'as-delivered'));
  if (key === undefined)
    throw new ProtocolError('USAGE', `--key: expected one of ${SHARING_KEYS.join(', ')}`);
  const community = (given.name ?? old?.community ?? parameters.name).trim();
  if (community === '') throw new ProtocolError('USAGE', '--name: the community needs a name');
  const intervalMs = Number(market.periodMs);
  return {
    community,
    zone,
    intervalMs,
    key,
    market: market.id,
    currency: parameters.money.currency,
    ...parseFallbackKey(given, old),
    ...(old?.closedDays !== undefined && { closedDays: old.closedDays }),
    ...(old?.roundsFromDay !== undefined && { roundsFromDay: old.roundsFromDay }),
  };
}

/** Without a first day, a key holds for the open days. It replaces all later ones. */
function addKeyChanges(register: Register, settings: Settings, given: SetUp): Settings {
  const { key, keyChanges } = findSettings(register) ?? settings;
  if (given.keyFrom !== undefined && given.key === undefined)
    throw new ProtocolError('USAGE', '--key-from: name the key with --key');
  const lastClosed = listRuns(register).at(-1)?.lastDay;
  if (given.keyFrom === undefined && settings.key === key)
    return keyChanges ? { ...settings, keyChanges } : settings;
  if (given.keyFrom === undefined && (keyChanges === undefined || lastClosed === undefined))
    return settings;
  const fromDay = given.keyFrom === undefined ? (lastClosed ?? 0) + 1 : parseDay(given.keyFrom);
  const earlier = (keyChanges ?? [{ fromDay: 0, key }]).filter(
    (one, i) => i === 0 || one.fromDay < fromDay,
  );
  touchDays(register, fromDay);
  return { ...settings, keyChanges: [...earlier, { fromDay, key: settings.key }] };
}

/** The next close compares these closed days with the facts in force. */
export function touchDays(register: Register, fromDay: number): void {
  register.run('UPDATE run_days SET isTouched = 1 WHERE day >= ?', fromDay);
}

/** A new key reaches closed days only with `keyFrom`. Throws USAGE, WRONG_MECHANISM, CONFLICT. */
export async function setUpSharing(
  register: Register,
  client: RpcClient,
  given: SetUp,
): Promise<Settings> {
  const parameters = await client.call('chain_parameters', {});
  for (const field of ['name', 'address', 'vatId', 'iban'] as const)
    if ((given[field]?.length ?? 0) > MAX_FIELD_CHARS)
      throw new ProtocolError('TOO_LARGE', `${field}: more than ${MAX_FIELD_CHARS} characters`);
  return register.transact(() => {
    const old = findSettings(register);
    const settings = addKeyChanges(register, createSettings(parameters, given, old), given);
    const { zone, intervalMs } = settings;
    // This refuses an unknown zone, and an interval that does not divide a day.
    createLocalDay(zone, findLocalDay(zone, register.now()), intervalMs);
    const isSame =
      register.readMeta(CHAIN_META) === parameters.chainId &&
      old?.market === settings.market &&
      old.zone === zone;
    if (!isSame && listRuns(register).length > 0)
      throw new ExplainedError('CONFLICT', explain('errors.sharing.settingsFixed'));
    writeSettings(register, settings);
    if (settings.fallbackKey !== undefined) recordImportedShares(register);
    const issuer = readIssuer(register);
    const { address = issuer.address, vatId = issuer.vatId, iban = issuer.iban } = given;
    writeCommunity(register, { address, vatId, iban });
    register.writeMeta(CHAIN_META, parameters.chainId);
    return readSettings(register);
  });
}
