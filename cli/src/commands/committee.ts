// `busbar committee`: who was drawn to check a block first, with which chance, and who may add to
// the lot of those to come (consensus 4).
import type { Command } from 'commander';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { addGivenName } from '../../../operator/src/givenNames.js';
import { formatCount } from '../../../core/src/plural.js';

interface CommitteeOptions extends NodeOptions {
  readonly round?: string;
  readonly json?: boolean;
}

type Committee = ResultOf<'chain_committee'>;
type Validator = ResultOf<'chain_validators'>['validators'][number];

const HELP = `
A validator's chance of being drawn depends on its weight, which follows from its credit and from
how accurately it has verified in the past. If the genesis file allows it, a household's green
energy raises the weight (column "green"). Validators that cannot be drawn are listed last. After a
failed round, a committee twice as large is drawn. To check a draw independently, use
examples/programs/committee.py.

The columns "right" and "wrong" count a validator's verdicts on deliveries and listings, not on
blocks.

Example:
  $ busbar committee 1204 --config node.toml`;

export function register(program: Command): void {
  withNode(program.command('committee'))
    .argument('[height]', 'height of the block; default: the newest')
    .option('--round <n>', 'consensus round; default: the round in which the block was proposed')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(committee);
}

const tipOf = async (client: RpcClient): Promise<bigint> =>
  BigInt((await client.call('node_status', {})).height.final);

/** What the block after says of the herald's value: the value, "" for none; undefined: no block. */
async function valueOf(client: RpcClient, height: bigint): Promise<string | undefined> {
  if ((await tipOf(client)) <= height) return undefined;
  return (await client.call('chain_header', { height: String(height + 1n) })).beaconProof;
}

async function committee(given: string | undefined, options: CommitteeOptions): Promise<void> {
  const client = openClient(options);
  const tip = await tipOf(client);
  const height = given === undefined ? tip : wholeNumber('height', given);
  const round =
    options.round === undefined
      ? await roundOf(client, { height, tip })
      : String(wholeNumber('--round', options.round));
  const at = { height: String(height) };
  const drawn = await client.call('chain_committee', { ...at, round });
  const value = drawn.herald === null ? undefined : await valueOf(client, height);
  if (options.json === true) return printJson({ ...drawn, heraldValue: value ?? null });
  const { validators } = await client.call('chain_validators', at);
  print(drawn, validators);
  printLine(`beacon contributor  ${heraldText(drawn, validators, value)}`);
}

async function roundOf(
  client: RpcClient,
  { height, tip }: { readonly height: bigint; readonly tip: bigint },
): Promise<string> {
  if (height < 1n || height > tip) return '0';
  return (await client.call('chain_header', { height: String(height) })).round;
}

function print(drawn: Committee, validators: readonly Validator[]): void {
  const { height, round, size, order, eligible } = drawn;
  const all = eligible.reduce((sum, one) => sum + BigInt(one.weight), 0n);
  const weights = new Map(eligible.map(({ id, weight }) => [id, BigInt(weight)]));
  const rows = order.map((id, i) => ({
    place: i < Number(size) ? String(i + 1) : '',
    weight: weights.get(id),
    ...(validators.find((one) => one.id === id) as Validator),
  }));
  const chance = (weight: bigint | undefined): string =>
    weight === undefined ? 'not drawn' : `${(Number((weight * 1000n) / all) / 10).toFixed(1)} %`;
  const green = { title: 'green', of: raiseOf, right: true };
  const isRaised = validators.some((one) => raiseOf(one) !== '');
  printTable(
    `height ${height}, round ${round}: ${size} of ${formatCount(order.length, 'validator')} ` +
      `${size === '1' ? 'verifies' : 'verify'} the block first`,
    rows,
    [
      { title: 'place', of: ({ place }) => place, right: true },
      { title: 'validator', of: ({ name, id }) => addGivenName(name || id) },
      { title: 'weight', of: ({ weight }) => chance(weight), right: true },
      { title: 'credit', of: ({ credit }) => String(credit), right: true },
      { title: 'right', of: ({ correct }) => String(correct), right: true },
      { title: 'wrong', of: ({ wrong }) => String(wrong), right: true },
      ...(isRaised ? [green] : []),
    ],
  );
}

/** What green energy adds to a weight (consensus 4.3a). */
function raiseOf({ greenPpm }: Validator): string {
  const percent = Number(greenPpm) / 10_000;
  return percent === 0 ? '' : `+${percent.toFixed(1)} %`;
}

function heraldText(
  { herald }: Committee,
  validators: readonly Validator[],
  value: string | undefined,
): string {
  if (herald === null) return 'none at this height';
  const name = validators.find(({ id }) => id === herald)?.name || herald;
  if (value === undefined) return `${name}: the next block may contain its random value`;
  return value === ''
    ? `${name}: its random value did not arrive`
    : `${name}: its random value is in the next block`;
}
