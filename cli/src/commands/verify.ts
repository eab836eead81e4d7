// `busbar verify FILE`: whether proofs that somebody shows hold, without any node.
import type { Command } from 'commander';
import { readBalances } from '../../../client/src/verify/balanceProof.js';
import {
  checkEvidence,
  type Evidence,
  type KnownChain,
  type Shown,
} from '../../../client/src/verify/evidence.js';
import { supports } from '../../../core/src/rules.js';
import { showLine } from '../../../rpc/src/methods/show.js';
import { localText } from '../../../bills/src/statement/span.js';
import { equalBytes, fromHex, toHex } from '../../../core/src/bytes.js';
import { tryDecode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { headerHash } from '../../../core/src/header.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { BALANCES, TABLES } from '../../../state/src/schema.js';
import type { Table } from '../../../state/src/table.js';
import { printStatementBalance } from '../printing/statementBalance.js';
import { printBalances } from '../verify/balances.js';
import {
  describeSignatures,
  readSignatures,
  requireKnownSigners,
} from '../verify/countersigned.js';
import { printProved, provedAt, readEvidence, readProofFile } from '../verify/evidence.js';
import { isFinding, reportFinding } from '../verify/finding.js';
import {
  type GenesisPlace,
  type OwnGenesis,
  ownGenesisIfThere,
  ownGenesisOf,
} from '../../../operator/src/connection/ownGenesis.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';
import { type BillOptions, findBillFile, isPdfFile, reportBill } from '../verify/billFile.js';
import { addDataOptions } from '../options/data.js';
import { checkFile, statementIn } from '../../../operator/src/files/statementFile.js';
import { findOwnDir } from '../options/runFolder.js';
import { formatCount } from '../../../core/src/plural.js';

interface VerifyOptions extends GenesisPlace, BillOptions {
  readonly header?: string;
  readonly countersigned?: boolean;
}

const HELP = `
FILE is a file written with --out by "statement", "account show --proof" or "account journal", or a
home's balance.json. Every proof in it must lead to a block header signed by the validators in your
genesis file, so even one changed digit is detected. The command prints the proved values as they
were at that block.

FILE can also be the finding that a home has saved with an alarm. The command repeats the home's
check, says what each difference rests on, and ends with status 1 if it finds the same.

FILE can also be a member's bill of energy sharing. The command then recomputes the shares and the
invoice, and says "valid" or what is wrong. --against compares the bill's values with your own
download from the grid operator; the options from --columns on describe that download.

FILE can also be an invoice as a PDF. The command checks the document inside it against its proof
and its seal, draws the whole file again, and compares. Without a genesis file or header, it says
"self-consistent only". Members without Busbar use the page that "busbar verifier" saves.

For a bill or an invoice, --rpc asks a neighbour's node whether it has the same document, and who
has audited it. The node's answers are verified against the genesis file.

Name the genesis file, unless it is that of this machine's node or home. For a PDF, always name it.

Exit status: 0 if it is valid; 1 if it is not; 3 if no fault was found, but a PDF is only
self-consistent, a part of a bill or an invoice follows from no proof, or a price was raised after
its days began.

Examples:
  $ busbar verify invoice.pdf --genesis genesis.json
  $ busbar verify invoice.pdf --genesis genesis.json --rpc http://192.168.1.20:9100
  $ busbar verify bill.html --genesis genesis.json --against my-download.csv
  $ busbar verify december.html --genesis genesis.json
  $ busbar account show --key home.json --dir my-net --proof --out balance.json
  $ busbar verify balance.json --genesis genesis.json`;

export function register(program: Command): void {
  const command = program
    .command('verify')
    .argument(
      '<file>',
      'proofs (JSON), a statement or sharing bill (JSON, HTML), or an invoice (PDF)',
    )
    .option('--genesis <file>', 'genesis file of the chain')
    .option(
      '--header <hash>',
      'hash of a block header that you trust; a statement or bill then needs no genesis file',
    )
    .option('--dir <dir>', 'directory of a node, home or network that contains the genesis file')
    .option('--config <file>', 'node.toml of a node on this machine')
    .option('--rpc <url>', "for a bill or an invoice: URL of a neighbour's node to ask")
    .option('--token <token>', 'access token of that node')
    .option(
      '--countersigned',
      "for a statement: fail unless most of the home's known neighbours signed its history",
    )
    .option('--json', 'one JSON document on stdout')
    .option('--previous <file>', 'for a PDF: an earlier invoice, to notice a changed bank account')
    .option('--against <file>', "for a sharing bill: your own download of the meter's values");
  addDataOptions(command).addHelpText('after', HELP).action(verify);
}

async function verify(file: string, typed: VerifyOptions): Promise<void> {
  // A PDF may come from another community than this machine's.
  const options = namesTrust(typed) || isPdfFile(file) ? typed : { ...typed, dir: findOwnDir() };
  if (options.countersigned && (isPdfFile(file) || findBillFile(file) || !statementIn(file)))
    throw new ProtocolError('USAGE', `--countersigned works only for statements; ${file} is none`);
  if (isPdfFile(file)) {
    const { reportPdf } = await import('../verify/invoicePdf.js');
    return reportPdf(file, namesTrust(options) ? findTrust(options) : undefined, options);
  }
  const bill = findBillFile(file);
  if (bill !== undefined) return reportBill(bill, findTrust(options), options);
  if (options.against !== undefined)
    throw new ProtocolError('USAGE', `--against works only for sharing bills; ${file} is none`);
  if (options.rpc !== undefined)
    throw new ProtocolError('USAGE', `--rpc works only for bills and invoices; ${file} is neither`);
  const statement = statementIn(file);
  if (statement !== undefined) return verifyStatement(statement, options);
  if (options.header !== undefined && ownGenesisIfThere(options) === undefined)
    throw new ProtocolError(
      'USAGE',
      '--header alone works only for statements and bills: give the genesis file with ' +
        '--genesis FILE',
    );
  const known = readNamedGenesis(options);
  const json = readProofFile(file);
  if (isFinding(json)) return reportFinding({ file, json }, known, options.json === true);
  const given = readEvidence(json, file);
  const shown = await checkEvidence(given, extendTrust(known, given, options));
  const { answer } = shown;
  const events = shown.events.map(({ line, header }) => ({
    height: header.height,
    time: header.time,
    line: showLine(line),
  }));
  const leaves = answer === undefined ? shown.leaves.map(leafView) : [];
  const { question } = given;
  const balances = answer === undefined ? readBalances(shown.leaves) : [];
  const found = { question, answer, leaves, events, ...(balances.length > 0 && { balances }) };
  if (options.json === true)
    return printJson({ ...(toJson(found) as object), proved: provedAt(shown, known) });
  if (question !== undefined) printAnswer(question.method, answer);
  printBalances(balances, known);
  for (const { table, key, value } of leaves)
    if (table !== BALANCES.name || value === null)
      printLine(`${table} ${key}: ${value === null ? 'proved not to exist' : textOf(value)}`);
  for (const { height, time, line } of events) {
    const { kind, account, fields } = line;
    const at = new Date(Number(time)).toISOString();
    printLine(`${kind} of ${account} in block ${height}, ${at}: ${textOf(fields)}`);
  }
  printProved(shown, known);
}

const MAX_SHOWN = 60;
const FROM_GENESIS =
  "names, grid prices, decimal places of money, clock settings, period lengths and the centre's " +
  'account';

const namesTrust = ({ genesis, header, dir, config }: VerifyOptions): boolean =>
  (genesis ?? header ?? dir ?? config) !== undefined;

/** A genesis file that merely lies in the current folder may have come with a forgery. */
function readNamedGenesis(options: VerifyOptions): OwnGenesis {
  if (namesTrust(options)) return ownGenesisOf(options);
  throw new ProtocolError(
    'NOT_FOUND',
    "verifying needs the chain's genesis file, from somebody other than this file's sender: " +
      'give it with --genesis FILE, or its directory with --dir DIR',
  );
}

function findTrust(options: VerifyOptions) {
  if (options.header === undefined) return readNamedGenesis(options).statement;
  const header = fromHex(options.header, HASH_BYTES);
  if (header !== undefined) return { header };
  throw new ProtocolError('USAGE', '--header: expected a header hash of 64 hex digits');
}

/** A reader who trusts a proof file's own header need not trust the genesis file's validators. */
function extendTrust(known: KnownChain, { hops }: Evidence, options: VerifyOptions): KnownChain {
  const trust = options.header === undefined ? undefined : findTrust(options);
  if (trust === undefined || !('header' in trust)) return known;
  const last = hops.at(-1)?.header;
  if (last === undefined || !equalBytes(headerHash(last), trust.header))
    throw new ProtocolError('NOT_FOUND', "the file's last header is not the one that you trust");
  const consensus = { ...known.chain.consensus, trustingPeriodMs: Number.MAX_SAFE_INTEGER };
  return { ...known, chain: { ...known.chain, consensus } };
}

function describePrices(unpriced: readonly string[]): string {
  const others = 'only the home program recomputes trades, fees and penalties';
  return unpriced.length === 0
    ? `recomputed the most that the grid may charge for this energy; ${others}`
    : `not recomputed: the grid's charge in ${unpriced.join(', ')}, whose prices vary or are ` +
        `not proved; ${others}`;
}

function verifyStatement(
  given: NonNullable<ReturnType<typeof statementIn>>,
  options: VerifyOptions,
): void {
  const { json } = options;
  const trust = findTrust(options);
  const known = 'genesis' in trust ? trust : undefined;
  const found = checkFile(given, trust);
  const { faults, proved, signers, unpriced } = found;
  const signatures = readSignatures(found, options.dir);
  const mayBeSigned = supports(found.header.version, 'countersign');
  if (options.countersigned && faults.length === 0) requireKnownSigners(signatures);
  const { height, time } = found.header;
  const at = { height: String(height), time: new Date(Number(time)).toISOString() };
  if (json === true)
    printJson({
      faults,
      unpriced,
      statement: proved,
      proved: { ...at, signed: String(signers) },
      ...(mayBeSigned && { countersigned: signatures }),
    });
  else {
    const { name, span, sum, community, account, settledUntil } = proved;
    const who = name === '' ? account : `${account} (named ${name}; the name is not proved)`;
    printLine(`Statement of ${who}, ${span.from} to ${span.to} (times in ${span.zone})`);
    for (const { row, field, says, proved: is } of faults) {
      const where = row === undefined ? field : `${row} ${field}`;
      printLine(
        `${where}: the file says ${says.slice(0, MAX_SHOWN) || 'nothing'}, but the proofs show ` +
          `${is}`,
      );
    }
    printLine(`total      ${sum.total} ${community.currency}, settled until ${settledUntil}`);
    printStatementBalance(proved);
    const by =
      known === undefined
        ? 'the header that you trust'
        : `${signers} ${signers === 1 ? 'validator' : 'validators'}`;
    const blockTime = localText(span.zone, Number(time) + Number(community.aheadMs));
    printLine(`proved     block ${at.height} of ${blockTime}, by ${by}`);
    if (mayBeSigned) printLine(describeSignatures(signatures));
    printLine(describePrices(unpriced));
    if (known === undefined)
      printLine(`not proved ${FROM_GENESIS}: verifying these needs the genesis file`);
  }
  if (faults.length === 0) return;
  const message =
    `${formatCount(faults.length, 'value in the file differs', 'values in the file differ')} ` +
    'from what its proofs show';
  throw new (json === true ? ReportedFailure : ProtocolError)('BAD_PROOF', message);
}

const textOf = (value: unknown): string =>
  Object.entries(toJson(value) as object)
    .map(([name, of]) => `${name} ${typeof of === 'string' ? of : JSON.stringify(of)}`)
    .join(', ');

function printAnswer(method: string, answer: object | undefined): void {
  printLine(method);
  for (const [name, value] of Object.entries(toJson(answer) as object))
    printLine(`  ${name} ${typeof value === 'string' ? value : JSON.stringify(value)}`);
}

/** A leaf by the table that it is of; amounts are in base units. */
function leafView({ kind, key, value }: Shown['leaves'][number]) {
  const table = (TABLES as readonly Table<unknown, unknown>[]).find((one) => one.kind === kind);
  const read = value && table && tryDecode(table.value, value, { maxBytes: MAX_LEAF_BYTES });
  return { table: table?.name ?? `kind ${kind}`, key: toHex(key), value: read ?? value };
}
