// `busbar validator election` and `busbar validator elect`: shows who holds the bookkeeping right,
// and proposes to begin, change or end the elections (consensus 3.9).
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { openNode, propose } from './proposal.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

type Candidate = ResultOf<'chain_election'>['candidates'][number];

const CANDIDACY: Readonly<Record<Candidate['candidacy'], string>> = {
  ranked: 'next in line',
  ineligible: 'out: suspended or too little credit',
  away: 'out: missed its turns',
  signedTwice: 'out: signed twice',
  inactive: 'out: inactive or penalised in the market',
  tooLittleEnergy: 'out: too little metered energy',
  notCounted: 'not in the last election',
};

/** A household's token gets no figures of its neighbours. */
const printKwh = (wh: string | undefined): string =>
  wh === undefined ? '' : printMinimal(BigInt(wh), 3);

export async function showElection(options: NodeOptions & { json?: boolean }): Promise<void> {
  const election = await openClient(options).call('chain_election', {});
  if (options.json === true) return printJson(election);
  const { hours, minKwh, next, bookkeeper, candidates } = election;
  if (next === null)
    return printLine('There is no election. To propose one: busbar validator elect quarter');
  const time = new Date(Number(next)).toISOString().slice(0, 16).replace('T', ' ');
  printLine(`A term lasts ${hours} h, and a candidate needs ${minKwh} kWh of metered energy.`);
  printLine(`The next election is at ${time} UTC.`);
  if (bookkeeper === null) printLine('No validator is elected, so the centre proposes first.');
  printTable<Candidate>('Candidates', candidates, [
    { title: 'name', of: ({ name }) => addGivenName(name) },
    {
      title: 'status',
      of: (one) => (one.account === bookkeeper ? 'proposes first' : CANDIDACY[one.candidacy]),
    },
    { title: 'kWh this term', of: ({ term }) => printKwh(term?.meteredWh), right: true },
    { title: 'uncovered kWh', of: ({ term }) => printKwh(term?.uncoveredWh), right: true },
  ]);
}

/** A quarter of 365 days. */
const NAMED_TERMS: ReadonlyMap<string, string> = new Map([
  ['quarter', '2190'],
  ['off', '0'],
]);

function parseCount(text: string, { min, max }: { min: number; max: number }): number | undefined {
  const count = /^\d{1,9}$/.test(text) ? Number(text) : -1;
  return count >= min && count <= max ? count : undefined;
}

export async function proposeElection(
  term: string,
  options: SubmitOptions & { readonly minKwh?: string },
): Promise<void> {
  const { electionHours, electionMinKwh } = CONSENSUS_RANGES;
  const hours = parseCount(NAMED_TERMS.get(term) ?? term, electionHours);
  if (hours === undefined)
    throw new ProtocolError(
      'USAGE',
      `give the term as quarter, off, or a number of hours up to ${electionHours.max}`,
    );
  const minKwh = parseCount(options.minKwh ?? String(electionMinKwh.default), electionMinKwh);
  if (minKwh === undefined)
    throw new ProtocolError('USAGE', `--min-kwh: give a whole number, 1 to ${electionMinKwh.max}`);
  const body = { market: '', hours, minKwh };
  const about = { hours: String(hours), minKwh: String(minKwh) };
  await propose(await openNode(options), { kind: 'election', body, about }, options);
}
