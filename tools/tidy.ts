// Style that types cannot see, as a test: prints `file:line: rule: what to do instead` and ends
// with 1 where it finds anything. The rules are in tools/tidy/, their reasons in STYLE.md.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { LIST_PATH, parseExemptions } from './lint/exemptions.js';
import { check } from './tidy/check.js';
import { citations, citationsOfText, readSpecification } from './tidy/citations.js';
import { print } from './tidy/finding.js';
import { findSpreadLiterals } from './tidy/literals.js';
import { machinePaths } from './tidy/prose.js';
import { readSource } from './tidy/source.js';
import { findUnscopedStyles } from './tidy/styles.js';

const tracked = execFileSync(
  'git',
  ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
  {
    encoding: 'utf8',
  },
)
  .split('\0')
  .filter((path) => path !== '');

const sources = tracked
  .filter((path) => /\.tsx?$/.test(path))
  .map((path) => readSource(path, readFileSync(path, 'utf8')));
const texts = tracked
  .filter(
    (path) => /\.(md|json|toml|yml|sh)$/.test(path) && !/(^|\/)vectors\/|package-lock/.test(path),
  )
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
const webFiles = tracked
  .filter((path) => /^web\/src\/.*\.(css|tsx)$/.test(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
const pages = texts.filter(({ path }) => path.endsWith('.md'));
const spec = readSpecification(pages);

const exempt = new Set(parseExemptions(readFileSync(LIST_PATH, 'utf8')).map((one) => one.current));

const findings = [
  ...sources.filter(({ path }) => !exempt.has(path)).flatMap(findSpreadLiterals),
  ...findUnscopedStyles(webFiles),
  ...check(sources),
  ...texts.flatMap(({ path, text }) => machinePaths(path, text)),
  ...sources.flatMap((source) => citations(source, spec)),
  ...pages.flatMap((page) => citationsOfText(page, spec)),
];
for (const finding of findings) console.log(print(finding));
console.log(`tidy: ${sources.length} files, ${findings.length} findings`);
process.exitCode = findings.length === 0 ? 0 : 1;
