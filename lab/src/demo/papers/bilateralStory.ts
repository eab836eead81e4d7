// The story of paper 004, read from the chain.
import { toHex } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import { accountIdOf, printAccount } from '../../../../core/src/ids.js';
import { formatCount } from '../../../../core/src/plural.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { ALARM, type Figure, GRID, INK, NEIGHBOURS } from '../../results/figure.js';
import { DEFAULTING_SELLER, NEW_PARTNER } from './bilateralOwners.js';
import { plotByHome } from './charts.js';
import type { Evidence, Telling } from './paper.js';
import { type Fields, sumField } from './receipts.js';
import type { Scene } from './story.js';
import { createWords } from './words.js';

/** The tables number their suppliers, and give their consumers letters. */
const nameNode = (home: string): string => `${/\d/.test(home) ? 'supplier' : 'consumer'} ${home}`;
const nameNodes = (events: readonly Fields[]): string =>
  [...new Set(events.map(({ home }) => home))].sort().map(nameNode).join(' and ');

const isReplacement = (listing: Fields): boolean => listing.getText('replaces') !== 'null';

const findContract = (listing: Fields, sales: readonly Fields[]): Fields | undefined =>
  sales.find(
    (sale) =>
      sale.home === listing.getText('seller') &&
      sale.getText('counterparty') === listing.getText('buyer') &&
      sale.getText('period') === listing.getText('period'),
  );

function tellContracts({ receipts, sales }: Evidence): Scene {
  const listings = receipts.listTransactions('list').filter((listing) => !isReplacement(listing));
  const confirmed = listings.filter((listing) => findContract(listing, sales));
  const ballots = receipts.listTransactions('ballot');
  const voted = new Set(ballots.map((ballot) => ballot.getText('contract')));
  const reviewed = confirmed.filter(({ source }) => voted.has(source));
  return {
    name: 'Contracts',
    shown: { contractsNegotiated: confirmed.length, contractsReviewed: reviewed.length },
    describe: () =>
      `Agents negotiated ${confirmed.length} contracts, and validators reviewed ` +
      `${reviewed.length}.`,
  };
}

function tellDefaults({ receipts, summary }: Evidence): readonly Scene[] {
  const { energy, money } = createWords(summary);
  const lines = receipts.listEvents('settlement');
  const defaults = lines.filter((line) => line.getAmount('shortfallWh') > 0n);
  const penalties = defaults.filter((line) => line.getAmount('penalty') > 0n);
  const replacements = receipts.listTransactions('list').filter(isReplacement);
  const payments = receipts
    .listEvents('entry')
    .filter(
      (entry) =>
        entry.getText('type') === 'energy' &&
        replacements.some(
          (listing) =>
            entry.home === listing.getText('seller') &&
            entry.getText('counterparty') === listing.getText('buyer') &&
            entry.getText('period') === listing.getText('period'),
        ),
    );
  const describe = (): string =>
    `For missing ${energy(sumField(penalties, 'shortfallWh'))} after a free first default, ` +
    `${nameNodes(penalties)} paid ${money(sumField(penalties, 'penalty'))} in penalties. ` +
    `For the energy that was not taken, ${nameNodes(payments)} found a new partner, ` +
    `${nameNode(NEW_PARTNER)}, and got ${money(sumField(payments, 'available'))}.`;
  const shown = {
    defaults: defaults.length,
    penalties: penalties.length,
    newPartners: payments.length,
  };
  return [{ name: 'Defaults', shown, describe }];
}

interface Draws {
  readonly blocks: number;
  readonly drawn: number;
}

/** How often the validator that uses a home's credit was drawn, while eligible and afterwards. */
async function fetchDraws(evidence: Evidence, home: string): Promise<readonly [Draws, Draws]> {
  const { network, community, summary } = evidence;
  const { chainId, validators } = network.genesis;
  const key = toHex(
    present(
      network.homes.find(({ name }) => name === home),
      'a home',
    ).owner.publicKey,
  );
  const own = validators.find(({ creditOf }) => creditOf && toHex(creditOf) === key);
  const id = own && printAccount(accountIdOf(chainId, own.publicKey));
  const asked = Array.from({ length: Number(summary.height) }, (_, i) => ({
    height: String(i + 1),
  }));
  const draws = (await community.pool.reader().batch('chain_committee', asked)).flatMap((answer) =>
    answer.ok && id !== undefined ? [answer.result] : [],
  );
  const count = (isEligible: boolean): Draws => {
    const some = draws.filter(
      ({ eligible }) => eligible.some((one) => one.id === id) === isEligible,
    );
    return {
      blocks: some.length,
      drawn: some.filter(({ members }) => members.includes(id ?? '')).length,
    };
  };
  return [count(true), count(false)];
}

const listCredits = ({ receipts }: Evidence, home: string): readonly number[] =>
  receipts
    .listEvents('settlement')
    .filter((line) => line.home === home && line.getAmount('tradedWh') > 0n)
    .map((line) => line.creditAfter ?? 0);

function tellCredit(evidence: Evidence, [before, after]: readonly [Draws, Draws]): Scene {
  const credits = listCredits(evidence, DEFAULTING_SELLER);
  const { validatorMinCredit } = evidence.network.genesis.consensus;
  return {
    name: 'Credit',
    shown: {
      creditLost: 100 - (credits.at(-1) ?? 100),
      blocksWithoutDefaulter: before.drawn > 0 ? after.blocks - after.drawn : 0,
    },
    describe: () =>
      `The credit of ${nameNode(DEFAULTING_SELLER)} fell to ${credits.join(', ')}. Its validator ` +
      `was drawn for ${before.drawn} of ${formatCount(before.blocks, 'block')} at first, and for ` +
      `${after.drawn} of ${after.blocks} once the credit was below ${validatorMinCredit}.`,
  };
}

function tellDispute({ receipts }: Evidence): Scene {
  const [dispute] = receipts.listTransactions('dispute');
  return {
    name: 'Dispute',
    shown: { disputesDecided: receipts.listTransactions('resolve').length },
    describe: () =>
      `The centre upheld the meters when ${nameNode(dispute?.home ?? '')} disputed its default.`,
  };
}

export async function tellBilateral(evidence: Evidence): Promise<Telling> {
  const { receipts, summary } = evidence;
  const draws = await fetchDraws(evidence, DEFAULTING_SELLER);
  const lost = listCredits(evidence, DEFAULTING_SELLER).map((credit) => 100 - credit);
  const credit: Figure = {
    title: `Credit that ${nameNode(DEFAULTING_SELLER)} has lost after each default`,
    unit: 'points of 100',
    label: (index) => timeOfDay(summary.periods[index]?.startMs ?? 0),
    series: [{ name: 'Lost', colour: INK, kind: 'bars', values: lost }],
  };
  const drawn: Figure = {
    title: `Blocks for which the validator of ${nameNode(DEFAULTING_SELLER)} was drawn`,
    unit: '%',
    label: (index) => (index === 0 ? 'Enough credit' : 'Too little'),
    hasNames: true,
    series: [
      {
        name: 'Drawn',
        colour: GRID,
        kind: 'bars',
        values: draws.map((one) => (100 * one.drawn) / Math.max(1, one.blocks)),
      },
    ],
  };
  const lines = receipts.listEvents('settlement');
  return {
    followed: lines.find(
      (line) => line.home === DEFAULTING_SELLER && line.getAmount('penalty') > 0n,
    ),
    scenes: [
      tellContracts(evidence),
      ...tellDefaults(evidence),
      tellCredit(evidence, draws),
      tellDispute(evidence),
    ],
    charts: [
      plotByHome(summary, { title: 'Penalties, and who received them', unit: 'money', lines }, [
        { name: 'Paid', colour: ALARM, field: 'penalty' },
        { name: 'Received', colour: NEIGHBOURS, field: 'penaltyShare' },
      ]),
      credit,
      drawn,
    ],
  };
}
