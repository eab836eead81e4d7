// What a member's personal page shows, from the register or from their account on the chain
// (docs/households/personal-page.md).
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { findLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { MemberContext } from '../console/route.js';
import { findLogo, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listPoints } from '../register/points.js';
import { findSettings } from '../register/settings.js';
import { openBooks } from '../sharing/books.js';
import { listOwnInvoices } from './invoices.js';
import type { Coverage, PriceList, SpanEnergy } from '../memberData/model.js';
import {
  type Balance,
  type ChainFacts,
  findAheadMs,
  readPrepaidAccount,
  readPrepaidEnergy,
} from '../memberData/prepaid.js';
import { listPrepaidPrices, listSharingPrices } from '../memberData/prices.js';
import { readSharingCoverage, readSharingEnergy } from '../memberData/sharingEnergy.js';
import {
  fetchPrepaidSpareHours,
  findSharingSpareHours,
  type SpareHours,
} from '../memberData/spareHours.js';

const isSharingChain = ({ markets }: ChainFacts): boolean =>
  markets.some(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'));

function formatLogo(register: Register): string | undefined {
  const logo = findLogo(register);
  if (logo === undefined) return undefined;
  const type = logo[0] === 0xff ? 'jpeg' : 'png';
  return `data:image/${type};base64,${Buffer.from(logo).toString('base64')}`;
}

interface Standing extends Coverage {
  readonly prices: readonly PriceList[];
  /** Only in a prepaid market. */
  readonly balance?: Balance;
}

async function readStanding(context: MemberContext, chain: ChainFacts): Promise<Standing> {
  const { register, client, member } = context;
  const { zone } = readCommunity(register);
  if (findSettings(register) !== undefined) {
    const prices = await listSharingPrices(await openBooks(register, client), member);
    return { ...readSharingCoverage(register, member.id), prices };
  }
  if (isSharingChain(chain) || member.account === '')
    return { meters: [], range: undefined, prices: [] };
  const own = { client, chain, account: member.account };
  return { ...(await readPrepaidAccount(own, zone)), prices: await listPrepaidPrices(own, zone) };
}

export async function readHome(context: MemberContext) {
  const { register, client, member } = context;
  const chain = await client.call('chain_parameters', {});
  const { name, zone, iban } = readCommunity(register);
  const { currency, priceDecimals } = chain.money;
  return {
    community: {
      name: name || chain.name,
      zone,
      iban,
      logo: formatLogo(register),
      currency,
      priceDecimals: Number(priceDecimals),
    },
    member: { id: member.id, number: member.number, name: member.name },
    isSharing: isSharingChain(chain),
    invoices: listOwnInvoices(context, formatDay(findLocalDay(zone, register.now()))),
    ...(await readStanding(context, chain)),
  };
}

/** Both days are included. Throws NOT_READY for a member without an account or settings. */
export async function readEnergy(
  { register, client, member }: MemberContext,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<SpanEnergy> {
  const days = { firstDay: parseDay(from), lastDay: parseDay(to) };
  if (findSettings(register) !== undefined || member.account === '')
    return readSharingEnergy(register, member.id, days);
  const chain = await client.call('chain_parameters', {});
  const { zone } = readCommunity(register);
  return readPrepaidEnergy({ client, chain, account: member.account }, { from, to, zone });
}

/** A member who has the community's only roof gets none. */
export async function findHint(context: MemberContext): Promise<SpareHours | undefined> {
  const { register, client, member } = context;
  if (findSettings(register) !== undefined) {
    const isNeighbours = ({ member: holder, direction }: ReturnType<typeof listPoints>[number]) =>
      direction === 'generation' && holder !== member.id;
    return listPoints(register).some(isNeighbours) ? findSharingSpareHours(register) : undefined;
  }
  const chain = await client.call('chain_parameters', {});
  if (isSharingChain(chain) || chain.at.height === '0') return undefined;
  const { zone } = readCommunity(register);
  const aheadMs = findAheadMs(chain);
  const { time } = await client.call('chain_header', { height: chain.at.height });
  const yesterday = findLocalDay(zone, Number(time) + aheadMs) - 1;
  return fetchPrepaidSpareHours({ register, client, zone, aheadMs }, yesterday);
}
