// The price signal for members without a home program (docs/households/personal-page.md). It rests
// on the member's own tariff and on what the node tells every household: the register's meter
// values stay out, so no price can give away a neighbour's.
import type { ChainMs } from '../../../core/src/amount.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Outside } from '../../../client/src/agent/series.js';
import { CommunitySignal } from '../../../home/src/signal/community.js';
import { type EvccRate, type EvccTariff, listEvccRates } from '../../../home/src/signal/evcc.js';
import type { PrepaidTerms } from '../../../home/src/signal/tariffs.js';
import { readTerms } from '../prepaid/terms.js';
import { configOf } from '../../../client/src/marketConfig.js';
import type { Office } from '../register/office.js';
import type { Member } from '../register/members.js';
import { findSettings, type Settings } from '../register/settings.js';
import { findSupplier } from '../sharing/invoices.js';
import { findAheadMs } from '../memberData/prepaid.js';

type Community = Pick<Office, 'register' | 'client'>;

async function fetchOwnMarket(
  { client }: Community,
  { account }: Member,
): Promise<Omit<PrepaidTerms, 'priceDecimals'>> {
  const own = account === '' ? undefined : (await client.call('account_get', { account })).market;
  const view = (await client.call('market_list', {})).markets.find(({ id }) => id === own);
  if (view === undefined) throw new ExplainedError('NOT_READY', explain('errors.members.noMarket'));
  const terms = view.terms.map(({ from, closed, params }) => ({
    fromMs: BigInt(from) as ChainMs,
    closed,
    market: configOf({ ...view, params }),
  }));
  return { market: configOf(view), terms };
}

export class MemberSignal {
  readonly #community: Community;
  readonly #signal: CommunitySignal;
  readonly #findOutside: () => Outside;

  /** The times of `findOutside` are UTC ms. */
  constructor(community: Community, findOutside: () => Outside) {
    this.#community = community;
    this.#signal = new CommunitySignal(community.client);
    this.#findOutside = findOutside;
  }

  /** Throws NOT_READY for a member without a market, and NOT_FOUND where a price is missing. */
  listRates(member: Member, tariff: EvccTariff): Promise<EvccRate[]> {
    const settings = findSettings(this.#community.register);
    return settings === undefined
      ? this.#listPrepaidRates(member, tariff)
      : this.#listSharingRates(member, tariff, settings);
  }

  async #listSharingRates(
    { id, group, vat }: Member,
    tariff: EvccTariff,
    { market, zone }: Settings,
  ): Promise<EvccRate[]> {
    const { register } = this.#community;
    const { slots } = await this.#signal.compute({
      nowMs: register.now(),
      member: String(id),
      market: { sharing: market, zone },
      group,
      supplier: findSupplier(register, id),
      isVatLiable: vat === 'liable',
      outside: this.#findOutside(),
    });
    return listEvccRates(slots, tariff);
  }

  async #listPrepaidRates(member: Member, tariff: EvccTariff): Promise<EvccRate[]> {
    const { register, client } = this.#community;
    const own = await fetchOwnMarket(this.#community, member);
    const chain = await client.call('chain_parameters', {});
    const aheadMs = findAheadMs(chain);
    const irradiance = this.#findOutside().irradiance?.map(({ startMs, endMs, value }) => {
      return { startMs: startMs - aheadMs, endMs: endMs - aheadMs, value };
    });
    const { slots } = await this.#signal.compute({
      nowMs: register.now() - aheadMs,
      member: member.account,
      outside: { irradiance },
      market: { ...own, priceDecimals: Number(chain.money.priceDecimals) },
    });
    // The chain's prices include the community's VAT, but not the one that a seller charges.
    const vat = member.vat === 'liable' ? Number(readTerms(register).creditVatPercent) / 100 : 0;
    const taxed = slots.map((slot) => ({ ...slot, sell: slot.sell * (1 + vat) }));
    return listEvccRates(taxed, tariff, (ms) => ms + aheadMs);
  }
}
