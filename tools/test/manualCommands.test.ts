// Every `busbar` command line in the manual is parsed against the real commands, and every
// `npm run` names an existing script. docs/reference is generated from the code and is skipped.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { type Page, readPages } from './manual/markdown.js';
import { createParser } from './manual/parser.js';
import { listCommands, type ShellCommand } from './manual/shell.js';

const PAGES = readPages().filter(({ path }) => !path.startsWith('docs/reference/'));
const SCRIPTS: Record<string, string> = JSON.parse(readFileSync('package.json', 'utf8')).scripts;
const parseComplete = await createParser(true);
const parsePartial = await createParser(false);

function checkNpm(args: readonly string[]): string | undefined {
  const [action, script, name] = args.filter((word) => !word.startsWith('-'));
  if (action !== 'run' || script === undefined) return undefined;
  if (!Object.hasOwn(SCRIPTS, script)) return `package.json has no script '${script}'`;
  if (script !== 'bench' || name === undefined || name === 'NAME') return undefined;
  return existsSync(`tools/bench/${name}.ts`) ? undefined : `there is no benchmark '${name}'`;
}

function checkCommand({ words: [program, ...args], isComplete }: ShellCommand): string | undefined {
  if (program === 'npm') return checkNpm(args);
  return isComplete ? parseComplete(args) : parsePartial(args);
}

function findWrongCommands({ path, text }: Page): readonly string[] {
  return listCommands(text).flatMap((command) => {
    const problem = checkCommand(command);
    if (problem === undefined) return [];
    return [`${path}:${command.line}: ${command.words.join(' ')}: ${problem}`];
  });
}

/** Only the pages for contributors may name a compiled file, and only to run a test. */
function findCompiledPaths({ path, text }: Page): readonly string[] {
  const mayRunTests = ['CONTRIBUTING.md', 'docs/developers/testing.md'].includes(path);
  return [...text.matchAll(/\bnode\s+(?:--[^\n`]*?\s)?(?:\.\/)?dist\/[^\s`]*/g)]
    .filter(([command]) => !(mayRunTests && /^node --test[ -]/.test(command)))
    .map(([command]) => `${path}: ${command}`);
}

const fence = (lines: string, language = 'sh'): string => `\`\`\`${language}\n${lines}\n\`\`\`\n`;
const check = (text: string): string => findWrongCommands({ path: 'page.md', text }).join('\n');

test('every command line in the manual is valid', () => {
  const count = PAGES.flatMap(({ text }) => listCommands(text)).length;
  assert.ok(count > 300, `only ${count} commands were found`);
  assert.deepEqual(PAGES.flatMap(findWrongCommands), []);
});

test('the manual uses npm scripts instead of paths into dist', () => {
  assert.deepEqual(PAGES.flatMap(findCompiledPaths), []);
  const text = 'Run `node dist/a.js` or `node --test dist/a.test.js`.';
  assert.equal(findCompiledPaths({ path: 'README.md', text }).length, 2);
  assert.equal(findCompiledPaths({ path: 'CONTRIBUTING.md', text }).length, 1);
});

test('a wrong command is detected in a fenced block and in a code span', () => {
  const cases: readonly (readonly [string, RegExp])[] = [
    ['busbar stauts', /unknown command 'stauts'/],
    ['npx busbar genesis make', /unknown command 'make'/],
    ['busbar help nonsense', /unknown command 'nonsense'/],
    ['busbar status --folder my-net', /unknown option '--folder'/],
    ['busbar status --dir', /argument missing/],
    ['busbar status my-net', /too many arguments/],
    ['busbar sim grid --engine steam', /Allowed choices/],
    ['npm run -s nonsense', /no script 'nonsense'/],
    ['npm run bench -- nonsense', /no benchmark 'nonsense'/],
  ];
  for (const [line, expected] of cases) {
    assert.match(check(fence(line)), expected);
    assert.match(check(`Run \`${line.replace(' ', '\n')}\`.`), expected);
  }
});

test('only a complete line in a fenced block needs its required parts', () => {
  const cases: readonly (readonly [string, RegExp])[] = [
    ['busbar genesis', /missing subcommand/],
    ['busbar market clear', /missing required argument/],
    ['busbar init', /required option/],
  ];
  for (const [line, expected] of cases) {
    assert.match(check(fence(line)), expected);
    assert.equal(check(fence(`${line} ...`)), '');
    assert.equal(check(`Run \`${line}\`.`), '');
  }
  assert.match(check('Run `busbar init --wrong`.'), /unknown option '--wrong'/);
});

test('commands are found behind shell syntax', () => {
  const templates = [
    'busbar status \\\n  --dir my-net \\\n  OPTION',
    'cat file | busbar status OPTION 2>&1 | head -n 3 > out.txt',
    'cd my-net && BUSBAR_DIR=. npx busbar status OPTION   # the --state of a node',
    'sudo -u busbar busbar status --token $(cat token) OPTION',
    'docker compose exec centre busbar status --dir "$DIR" OPTION',
    `docker compose exec centre sh -c 'busbar status OPTION'`,
    'echo "$(busbar status OPTION)"',
  ];
  for (const template of templates) {
    assert.equal(check(fence(template.replace('OPTION', '--json'))), '');
    assert.match(check(fence(template.replace('OPTION', '--wrong'))), /^page.md:2: .*'--wrong'/);
  }
  assert.equal(check(fence('$ busbar status\nbusbar printed this', 'console')), '');
  assert.match(check(fence('output\n$ busbar stauts', 'console')), /^page.md:3: /);
});
