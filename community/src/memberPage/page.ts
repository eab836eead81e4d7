// What a member's personal page shows, from the register or from their account on the chain
// (docs/households/personal-page.md).
import { chooseKind } from '../kinds/choose.js';
import type { DayRange } from '../kinds/kind.js';
import type { SpanEnergy } from '../memberData/model.js';
import type { SpareHours } from '../memberData/spareHours.js';
import { findLogo, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { MemberContext } from '../register/office.js';
import { listOwnInvoices } from './invoices.js';
import { readOwnBalance } from './balance.js';
import { fetchFirstWholeDay, fetchHistory } from '../register/history.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { readRetention } from '../register/settings.js';

function formatLogo(register: Register): string | undefined {
  const logo = findLogo(register);
  if (logo === undefined) return undefined;
  const type = logo[0] === 0xff ? 'jpeg' : 'png';
  return `data:image/${type};base64,${Buffer.from(logo).toString('base64')}`;
}

export async function readHome(context: MemberContext) {
  const { register, client, member } = context;
  const chain = await client.call('chain_parameters', {});
  const kind = await chooseKind(context);
  const { name, zone, iban, holder } = readCommunity(register);
  const { currency, priceDecimals } = chain.money;
  const { centreDays, nodeDays } = await fetchHistory(client);
  const keptDay = kind.isSharing ? 0 : await fetchFirstWholeDay(client, zone);
  return {
    community: {
      name: name || chain.name,
      zone,
      iban,
      holder,
      logo: formatLogo(register),
      currency,
      priceDecimals: Number(priceDecimals),
    },
    member: { id: member.id, number: member.number, name: member.name },
    isSharing: kind.isSharing,
    retention: { ...readRetention(register), centreDays, nodeDays },
    /** Set once earlier values have expired. */
    firstDay: keptDay === 0 ? undefined : formatDay(keptDay),
    invoices: listOwnInvoices(context),
    owed: readOwnBalance(context),
    ...(await kind.readMemberOverview(context, chain)),
  };
}

export const readEnergy = async (context: MemberContext, days: DayRange): Promise<SpanEnergy> =>
  (await chooseKind(context)).readMemberEnergy(context, days);

export const findHint = async (context: MemberContext): Promise<SpareHours | undefined> =>
  (await chooseKind(context)).findSpareHours(context);
