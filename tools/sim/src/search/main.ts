// npm run sim -- search [--rounds 2] [--votes 6] [--restarts 0] [--minutes 30]
// [--gigabytes 4] [--replays 20] [--bug NAME]: one height of four validators, of whom one is
// faulty, in every order in which messages can come. Ends with 1 where a promise breaks, or where
// the shipping machine does not do what the model does.
import { parseArgs } from 'node:util';
import { BUGS, type Move } from './rules.js';
import { runSearch, type Searched } from './run.js';

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '2' },
    votes: { type: 'string', default: '6' },
    restarts: { type: 'string', default: '0' },
    minutes: { type: 'string', default: '30' },
    gigabytes: { type: 'string', default: '4' },
    replays: { type: 'string', default: '20' },
    bug: { type: 'string' },
  },
});

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const nameOf = (node: number): string => (node === 3 ? 'faulty' : `n${node}`);
const blockName = (value: number): string => (value < 2 ? ['-', 'nil'][value] : `b${value}`) ?? '';

function tell({ kind, node, value, round, proof }: Move): string {
  const shown = proof === 0 ? '' : `, shown the quorum of round ${proof - 1}`;
  return `  n${node} ${kind} ${blockName(value)} round ${round}${shown}`;
}

const total = { states: 0, beyond: 0, left: 0, replayed: 0, walked: 0, findings: 0 };

function show({ scenario, found, replayed, walked, finding }: Searched): void {
  const { states, beyond, left } = found;
  const proposers = scenario.proposers.slice(0, scenario.rounds).map(nameOf).join(', ');
  const who = `proposers ${proposers}; committee ${scenario.committee.map(nameOf).join(', ')}`;
  print(`${states} states, ${left} not looked into, ${replayed} replayed: ${who}`);
  total.states += states;
  total.beyond += beyond;
  total.left += left;
  total.replayed += replayed;
  total.walked += walked;
  if (finding === undefined) return;
  total.findings += 1;
  print(`FOUND ${finding.what}`);
  for (const move of finding.trace) print(tell(move));
}

const bug = BUGS.find((name) => name === values.bug);
const started = performance.now();
const [rounds, votes, restarts, minutes, gigabytes, replays] = [
  values.rounds,
  values.votes,
  values.restarts,
  values.minutes,
  values.gigabytes,
  values.replays,
].map(Number) as [number, number, number, number, number, number];
const isGood = runSearch(
  {
    ...{ rounds, votes, restarts, replays },
    seconds: minutes * 60,
    bytes: gigabytes * 1e9,
    ...(bug === undefined ? {} : { bug }),
  },
  show,
);
const seconds = ((performance.now() - started) / 1000).toFixed(1);
print(`${total.states} states in all, ${seconds} s`);
print(`${total.replayed} traces replayed by the machine, ${total.walked} of its walks followed`);
print(`${total.findings} findings`);
print(`cut: ${total.beyond} moves beyond ${rounds} rounds, or ${votes} votes after the first one`);
print(`cut: ${total.left} states for want of time or memory`);
process.exitCode = isGood ? 0 : 1;
