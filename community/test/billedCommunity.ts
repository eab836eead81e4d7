// Three members who share energy, in this process, for the tests of invoices and mail.
import type { TestContext } from 'node:test';
import {
  type CommunityOptions,
  type DayRows,
  SharingCommunity,
} from '../../cli/test/sharingCommunity.js';
import type { Office } from '../src/register/office.js';
import { writeCommunity } from '../src/register/community.js';
import { findMember, type Member, updateMember } from '../src/register/members.js';

export const MARKUP = '<b>&"=1+1';
const POINTS = ['roofG', 'roofC', 'flatC', 'shopC'];
const TARIFF = `from = 2025-01-01
vat = "20"
creditVat = "20"
[[group]]
name = "standard"
buy = "0.20"
sell = "0.10"
[[group.fees]]
name = "Membership"
per = "month"
amount = "3.10"
`;

/** The roof sells 10 kWh at noon; the flat and the shop want 10 each unless given. */
export const createDay = (day: string, flat = '10'): DayRows[] =>
  POINTS.map((point, i) => ({ day, point, kwh: { 12: ['10', '0', flat, '10'][i] ?? '' } }));

export async function startCommunity(t: TestContext, options: Partial<CommunityOptions> = {}) {
  const members = [['roofG', 'roofC'], ['flatC'], ['shopC']];
  const community = await SharingCommunity.start({ members, tariff: TARIFF, ...options });
  t.after(() => community.stop());
  const { register, actor, node } = community;
  writeCommunity(register, {
    address: 'Street 1\n1010 Town',
    country: 'AT',
    vatId: 'ATU12345678',
    iban: 'AT611904300234573201',
  });
  const office: Office = {
    register,
    client: actor.client,
    config: node.file('node.toml'),
    openCentre: async () => actor,
    publicUrl: 'https://energy.example/',
  };
  const edit = (id: number, changes: Partial<Member>): void =>
    updateMember(register, { ...(findMember(register, id) as Member), ...changes });
  return { community, register, office, edit };
}
