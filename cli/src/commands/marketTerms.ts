// `busbar market propose|close|withdraw|notice`: other terms for a market, a new market, or the end
// of one, from a delivery period on, and the notice that they need. The validators decide
// (consensus 8.5): `busbar changes` has what they say.
import type { Command } from 'commander';
import { hasRegister, openRegister } from '../../../community/src/office/openRegister.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { findStatedZone } from '../../../community/src/register/community.js';
import { setting } from '../../../operator/src/genesis/genesisMarket.js';
import { openNode, previewAndPropose, type PreviewOptions } from '../governance/proposal.js';
import {
  createClosing,
  createTerms,
  createWithdrawal,
  type TermsOptions,
} from '../../../operator/src/governance/terms.js';
import { showOrProposeNotice } from '../governance/leastNotice.js';
import { ZONE_HELP } from '../options/genesis.js';
import { withPreview, withSubmit } from '../options/signing.js';

const PROPOSE_HELP = `
Parameters that you do not name keep their values; a new market gets the settings of "busbar setup",
as far as the chain's rules version has them. In a metered market, a price at the midpoint of the
retail and feed-in prices stays at the midpoint; --param price=middle returns to the midpoint from a
fixed price. Periods that are already open for trading keep their parameters. By default a bilateral
market is open about 32 days ahead, so its new parameters cannot apply sooner.

Once a market has had a meter, new prices and fees need the chain's least notice ("busbar market
notice"), counted from the last approval. With several validators, the default date adds three days
for their votes.

The command first shows the changes; with --ask it sends them only after you type yes. A trading
centre or a validator can propose; on its machine, --config or --dir finds its key. The validators
then decide: "busbar changes" shows their votes, "busbar approve" casts a vote, and "busbar
withdraw" withdraws the proposal.

Examples:
  $ busbar market propose spot --param retail=0.32 --from 2027-01-01 --dir ./net
  $ busbar market propose spot --param tariffs=06:00/0.34/0.08,22:00/0.24/0.08 \\
      --zone Europe/Vienna --dir ./net
  $ busbar market propose spot --param maxOrders=100000 --dir ./net
  $ busbar market propose street --mechanism uniform --feed-in 0.08 --retail 0.30 --dir ./net`;

const CLOSE_HELP = `
First move all households to another market with "busbar meter enrol".

Example:
  $ busbar market close street --dir ./net`;

const WITHDRAW_HELP = `
The market keeps its earlier parameters. This needs no notice, but trading must not have opened for
the change's first period. To take back a proposal that is still open, use "busbar withdraw".

Example:
  $ busbar market withdraw spot --dir ./net`;

const NOTICE_HELP = `
A longer notice applies at once, and a shorter one after the present notice has passed. Until then,
proposing the present notice again keeps it.

Examples:
  $ busbar market notice --dir ./net
  $ busbar market notice 14 --dir ./net`;

export function registerTerms(market: Command): void {
  withPreview(market.command('propose'))
    .description('propose new market parameters, or a new market, to the validators')
    .argument(
      '<market>',
      'id of the market; an id that the chain does not have yet opens a new market',
    )
    .option('--param <name=value>', 'market parameter; can be repeated', setting('--param'))
    .option(
      '--from <time>',
      "when the change applies, in this machine's time zone unless you give an offset; " +
        'default: in seven days, or as soon as possible after that',
    )
    .option('--zone <zone>', `${ZONE_HELP}; default: the market's, or the community's`)
    .option('--mechanism <name>', 'mechanism of a new market')
    .option(
      '--feed-in <price>',
      'feed-in price: what the grid pays for energy, in currency per kWh',
    )
    .option(
      '--retail <price>',
      'retail price: what the grid charges for energy, in currency per kWh',
    )
    .option('--period-ms <ms>', "length of a new market's delivery period, in ms of chain time")
    .option(
      '--module <name=on>',
      'switch a module of a new market on or off; can be repeated',
      setting('--module'),
    )
    .option(
      '--offset <name=ms>',
      'end of a trading phase of a new market; can be repeated',
      setting('--offset'),
    )
    .addHelpText('after', PROPOSE_HELP)
    .action(propose);
  withPreview(market.command('close'))
    .description('propose to the validators that an empty market is closed')
    .argument('<market>', 'id of the market')
    .option(
      '--from <time>',
      "when the market closes, in this machine's time zone unless you give an offset; default: " +
        'in seven days, or as soon as possible after that',
    )
    .addHelpText('after', CLOSE_HELP)
    .action(close);
  registerNotice(market);
}

function registerNotice(market: Command): void {
  withPreview(market.command('withdraw'))
    .description('propose to take back approved changes of a market that have not begun')
    .argument('<market>', 'id of the market')
    .option('--from <time>', 'all changes from this time on; default: only the last change')
    .addHelpText('after', WITHDRAW_HELP)
    .action(withdraw);
  withSubmit(market.command('notice'))
    .description('show the least notice for new prices and fees, or propose another')
    .argument('[days]', 'the notice to propose; 0: none')
    .addHelpText('after', NOTICE_HELP)
    .action(showOrProposeNotice);
}

async function withdraw(id: string, options: PreviewOptions & { from?: string }): Promise<void> {
  const actor = await openNode(options);
  await previewAndPropose(actor, await createWithdrawal(actor, id, options), options);
}

function readRegisterZone(options: PreviewOptions): string | undefined {
  const dir = findRegisterDir(options);
  if (dir === undefined || !hasRegister(dir)) return undefined;
  const register = openRegister(dir);
  try {
    return findStatedZone(register);
  } finally {
    register.close();
  }
}

async function propose(id: string, options: PreviewOptions & TermsOptions): Promise<void> {
  const actor = await openNode(options);
  const findCommunityZone = (): string | undefined => readRegisterZone(options);
  const { tx } = await createTerms(actor, id, { ...options, findCommunityZone });
  await previewAndPropose(actor, tx, options);
}

async function close(id: string, options: PreviewOptions & { from?: string }): Promise<void> {
  const actor = await openNode(options);
  await previewAndPropose(actor, await createClosing(actor, id, options), options);
}
