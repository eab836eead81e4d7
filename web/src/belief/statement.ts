// Bills: made of what the node gives and checked by the genesis file, or checked as somebody's file
// has them (light-clients 4.7). Loaded when the first one is wanted.
import type { Asked } from '../../../rpc/src/client/given.js';
import { fetchStatement } from '../../../bills/src/statement/fetch.js';
import { type Checked, checkStatement } from '../../../bills/src/statement/check.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { embeddedIn } from '../../../bills/src/statement/markup.js';
import { sealOf } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import { readPageTemplate } from '../../../bills/src/templates/versions.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { genesisFrom } from './genesis.js';
import type { Answer, StatementTask, Verdict } from './messages.js';
import { loaded } from './node.js';

export interface StatementNeeds {
  readonly node: Asked;
  readonly home: HomeChain;
}

/** Clocks of phones may be behind, ms. */
const CLOCK_MS = 10_000;

export async function statementTask(task: StatementTask, of: StatementNeeds): Promise<Verdict> {
  const genesis = await genesisFrom(of.node, toHex(of.home.chain.chainId));
  const { clock } = of.home;
  await clock.refresh?.(of.node);
  const now = BigInt(Math.floor(clock.now() + CLOCK_MS * clock.rate));
  const known = knownGenesis(genesis, now);
  if (task.is === 'statement') {
    const made = await madeBy(of.node, task);
    if ('is' in made) return made;
    if (made.proof.marks.length === 0) return toldOnly(made, of);
    const checked = checkStatement(made, known);
    // The node that was asked for it is to blame.
    if (checked.faults.length > 0)
      throw new ProtocolError('BAD_PROOF', `${of.node.name}: ${checked.faults[0]?.field}`);
    return shown(checked);
  }
  const asking = { known, language: task.language ?? 'en', node: of.node };
  if ('pdf' in task) {
    const { checkPdf } = await loaded(import('./pdf.js'));
    const bill = await checkPdf({ bytes: task.pdf, ...asking });
    if (typeof bill === 'string') return { is: 'told', code: bill };
    return { is: 'told', value: { bill } as unknown as Answer };
  }
  if (hasUnknownTemplate(task.text)) return { is: 'told', code: 'UNKNOWN_TEMPLATE' };
  if (task.text.includes('"busbar-bill/')) {
    // Only these bills need the arithmetic of commitments.
    const { checkBillText } = await loaded(import('./bill.js'));
    const bill = await checkBillText(task.text, asking);
    if (bill !== undefined) return { is: 'told', value: { bill } as unknown as Answer };
  }
  const inPage = embeddedIn(task.text);
  const checked = checkStatement(parsed(inPage ?? task.text), known);
  const inText =
    inPage === undefined ? [] : pageFaults(task.text, checked.statement, sealOf(checked));
  return shown({ ...checked, faults: [...checked.faults, ...inText] });
}

type Wanted = Extract<StatementTask, { is: 'statement' }>;

/** Older rules keep no totals: the word of the node is all that there is of a sum. */
function toldOnly(statement: Statement, { node, home: { chain } }: StatementNeeds): Verdict {
  if (supports(chain.version, 'keepsTotals'))
    throw new ProtocolError('BAD_PROOF', `${node.name} sent a statement without proofs`);
  return { is: 'told', value: toJson({ statement }) as Answer };
}

/** That nothing is settled yet is nobody's fault. */
async function madeBy(
  node: Asked,
  { account, name, span, withNeighbours, withBalance }: Wanted,
): Promise<Statement | Extract<Verdict, { is: 'told' }>> {
  try {
    return await fetchStatement(node, { account, name, span, withNeighbours, withBalance });
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND')
      return { is: 'told', code: error.code };
    if (error instanceof ProtocolError && error.data.firstDay !== undefined)
      return { is: 'told', code: error.code, value: { firstDay: String(error.data.firstDay) } };
    throw error;
  }
}

function hasUnknownTemplate(text: string): boolean {
  try {
    readPageTemplate(text);
    return false;
  } catch (error) {
    return error instanceof ProtocolError && error.code === 'UNKNOWN_TEMPLATE';
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ProtocolError('FILE_FORMAT', 'this file is not a statement');
  }
}

function shown({ statement, faults, header, hash, signers }: Checked): Verdict {
  const height = String(header.height);
  const seal = { height, timeMs: String(header.time), hash: toHex(hash), signers };
  const value = { statement, faults, seal } as unknown as { readonly [name: string]: Json };
  const validators = statement.proof.hops.at(-1)?.set.length ?? 0;
  return { is: 'proved', value: toJson(value) as typeof value, height, signers, validators };
}
