// npm run sim -- scenarios [--seed S] [--only WORDS]: bad days of a network, what
// the pages promise of each, and what happened. Ends with status 1 where that is something else.
import { parseArgs } from 'node:util';
import { ENDINGS, outcomeOf } from './all.js';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    only: { type: 'string', default: '' },
  },
});

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const seed = Number(values.seed);
const chosen = ENDINGS.filter(({ name }) => name.includes(values.only));
print(`seed ${seed}`);
for (const ending of chosen) {
  const { isPromised, what } = outcomeOf(ending, seed);
  const { name, rules, promise } = ending;
  print(
    `${isPromised ? 'as promised' : 'NOT AS PROMISED'}: ${name} (${rules}: ${promise}): ${what}`,
  );
  if (!isPromised) process.exitCode = 1;
}
if (chosen.length === 0) {
  print(`no ending has a name with "${values.only}"`);
  process.exitCode = 2;
}
