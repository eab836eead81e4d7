// What the readings that have arrived say of each contract or pair of a period, before it is
// settled (verification 3). Nothing is written here.
import { largest, NO_ENERGY, PPM, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { allocate, type ContractKind } from '../../../market/src/settle/allocate.js';
import type { AllocationRule } from '../../../market/src/settle/rules.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { servedOf } from '../markets/bilateral/contracts.js';
import { computeShares } from '../markets/metered/settle.js';
import { judgingOf } from '../markets/reputation/judged.js';
import { findRegisterRange } from '../meters/periods.js';
import type { Energy, Home } from '../settlement/homes.js';
import { meteredOf } from '../tx/reading.js';
import type { StoredCheck } from './dutyTables.js';

interface Parties {
  readonly seller: AccountId;
  readonly buyer: AccountId;
}

export interface Measured extends Parties {
  readonly check: Omit<StoredCheck, 'vote'>;
}

interface Contract extends Parties {
  readonly index: bigint;
  readonly energyWh: bigint;
  readonly kind: ContractKind;
}

interface MeteredHome {
  readonly account: AccountId;
  readonly energy: Energy;
}

export const isPartyTo = ({ seller, buyer }: Parties, account: AccountId): boolean =>
  equalBytes(seller, account) || equalBytes(buyer, account);

const UNREAD: Energy = { importWh: NO_ENERGY, exportWh: NO_ENERGY, quality: 'substitute' };

function readMeter(step: MarketStep, { account, meterId }: Home): MeteredHome {
  const range = findRegisterRange(step, meterId, { market: step.market, period: step.due.period });
  const metered = meteredOf(step, meterId, range);
  if (metered === undefined) return { account, energy: UNREAD };
  const { importWh, exportWh } = metered;
  return { account, energy: { importWh, exportWh, quality: 'metered' } };
}

/** In the order in which settlement serves them. */
function listContracts(step: MarketStep): readonly Contract[] {
  if (hasTrait(step.market.mechanism, 'signsContracts'))
    return judgingOf(step).contracts.map(({ at, seller, buyer, terms: { energyWh, kind } }) => {
      return { index: at.index, seller, buyer, energyWh, kind };
    });
  return servedOf(step.world, periodKey(step)).map(({ key, trade, kind }) => {
    const { seller, buyer, energyWh } = trade;
    return { index: key.index, seller, buyer, energyWh, kind };
  });
}

function measureContracts(step: MarketStep, homes: readonly MeteredHome[]): readonly Measured[] {
  const { allocation, tolAbsWh, tolRelPpm } = step.market.params;
  const places = new Map(homes.map(({ account }, i) => [keyText(account), i]));
  const findPlace = (account: AccountId): number =>
    present(places.get(keyText(account)), 'the meters of a contract are enrolled for its period');
  const isRead = (account: AccountId): boolean => homes[findPlace(account)]?.energy !== UNREAD;
  const contracts = listContracts(step);
  const allocations = allocate({
    registers: homes.map(({ energy }) => energy),
    contracts: contracts.map(({ seller, buyer, energyWh, kind }) => {
      return { seller: findPlace(seller), buyer: findPlace(buyer), energyWh, kind };
    }),
    allocation: allocation as AllocationRule,
  });
  return contracts.flatMap(({ index, seller, buyer, energyWh }, i): readonly Measured[] => {
    if (!isRead(seller) || !isRead(buyer)) return [];
    const check = {
      index,
      contractWh: energyWh as WattHour,
      deliveredWh: present(allocations[i], 'an allocation each').deliveredWh as WattHour,
      toleranceWh: largest(tolAbsWh, (energyWh * tolRelPpm) / PPM) as WattHour,
    };
    return [{ seller, buyer, check }];
  });
}

function measurePairs(step: MarketStep, homes: readonly MeteredHome[]): readonly Measured[] {
  // The index of a pair would lead its verifier to the buyer (settlement 14.6).
  if (step.market.params.poolCounterparty) return [];
  const findAccount = (place: number): AccountId => present(homes[place], 'a home').account;
  return computeShares(step, homes).pairs.map(({ seller, buyer, energyWh }, i) => ({
    seller: findAccount(seller),
    buyer: findAccount(buyer),
    check: {
      index: BigInt(i),
      contractWh: energyWh,
      deliveredWh: energyWh,
      toleranceWh: NO_ENERGY,
    },
  }));
}

/** Leaves out each contract for which a party's reading is still missing. */
export function measureDeliveries(step: MarketStep, homes: readonly Home[]): readonly Measured[] {
  const metered = homes.map((home) => readMeter(step, home));
  const measure = hasTrait(step.market.mechanism, 'sharesByMeter')
    ? measurePairs
    : measureContracts;
  return measure(step, metered);
}
