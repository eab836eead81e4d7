// `busbar figures`: the figures of the papers, made by the code that ships, with parameters to
// change. Which there are: figures/all.ts.
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Figure } from '../../../lab/src/figures/figure.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { PAGE } from '../../../lab/src/results/claim.js';
import {
  documentOf,
  prepareFolder,
  printResult,
  type ResultOptions,
} from '../../../lab/src/results/show.js';
import { Working } from '../../../lab/src/results/working.js';
import { addResultOptions } from '../options/results.js';

const HELP = `
Without arguments, the command lists the figures and their parameters. A figure's name is the number
of its paper and its number in that paper; a paper's number alone selects all its figures.
000-tables to 004-tables print a paper's tables beside Busbar's values, with misprints marked.

Examples:
  $ busbar figures
  $ busbar figures all
  $ busbar figures 000-tables
  $ busbar figures 004-1 --set credit=80,90,99 --set n=3
  $ busbar figures 003-9 003-10 --set feeder=LVTestCase/Master.dss`;

interface Options extends ResultOptions {
  readonly set?: ReadonlyMap<string, string>;
}

export function register(program: Command): void {
  const command = program
    .command('figures')
    .argument('[figures...]', 'figures to reproduce, such as 004-1, 003 or all')
    .option('--set <name=value>', 'change a parameter; can be repeated', setOption);
  addResultOptions(command, 'figures').addHelpText('after', HELP).action(figures);
}

function setOption(text: string, before: Options['set']): ReadonlyMap<string, string> {
  const at = text.indexOf('=');
  if (at < 1) throw new ProtocolError('USAGE', '--set: expected name=value, such as k1=7');
  return new Map([...(before ?? []), [text.slice(0, at), text.slice(at + 1)]]);
}

async function figures(names: readonly string[], options: Options): Promise<void> {
  const { FIGURES } = await import('../../../lab/src/figures/all.js');
  const { set = new Map<string, string>(), json } = options;
  if (names.length === 0 && set.size === 0) return list(FIGURES, options);
  const chosen = choose(FIGURES, names, set);
  const works = chosen.map(({ id, prepare }) => ({ id, work: prepare(set) }));
  prepareFolder(options);
  const { writeIndex, writeResult } = await import('../../../lab/src/results/folder.js');
  const [folder, working] = [resolve(options.out), new Working()];
  const made = [];
  for (const { id, work } of works) {
    const result = await work(working).finally(() => working.end());
    made.push({ id, ...documentOf(result), files: writeResult(join(folder, id), result) });
    if (json === true) continue;
    printResult(result);
    printLine();
  }
  writeIndex(
    folder,
    'Figures of the papers',
    FIGURES.map(({ id, title }) => ({ folder: id, title })),
  );
  if (json === true) printJson({ figures: made, folder });
  else printLine(`Plots and CSV files: ${join(folder, PAGE)}`);
}

/** Throws USAGE for a figure or a parameter that is none. */
function choose(
  all: readonly Figure[],
  names: readonly string[],
  set: ReadonlyMap<string, string>,
) {
  const isNamed = ({ id }: Figure, name: string): boolean =>
    ['all', id, id.split('-')[0]].some((one) => one?.toLowerCase() === name.toLowerCase());
  const unknown = names.find((name) => !all.some((one) => isNamed(one, name)));
  if (unknown !== undefined || names.length === 0) {
    const known = `expected "all", or one or more of ${all.map(({ id }) => id).join(', ')}`;
    throw new ProtocolError('USAGE', `${unknown ?? 'name a figure'}: ${known}`);
  }
  const chosen = all.filter((one) => names.some((name) => isNamed(one, name)));
  const known = new Set(chosen.flatMap(({ parameters }) => Object.keys(parameters)));
  const stranger = [...set.keys()].find((name) => !known.has(name));
  if (stranger === undefined) return chosen;
  throw new ProtocolError('USAGE', `--set ${stranger}: expected one of ${[...known].join(', ')}`);
}

function list(all: readonly Figure[], { json }: Options): void {
  const listed = all.map(({ id, title, parameters }) => ({
    ...{ id, title },
    parameters: Object.entries(parameters).map(([name, { usual, about }]) => {
      return { name, default: usual, about };
    }),
  }));
  if (json === true) return printJson({ figures: listed });
  for (const { id, title, parameters } of listed) {
    if (parameters.length === 0) printLine(`${id}  ${title}`);
    printTable(`${id}  ${title}`, parameters, [
      { title: '--set', of: ({ name }) => name },
      { title: 'default', of: (one) => one.default },
      { title: '', of: ({ about }) => about },
    ]);
  }
  printLine();
  printLine('To make one figure, run busbar figures 004-1; to make all, run busbar figures all');
}
