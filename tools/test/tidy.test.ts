// Each rule of tidy finds its small bad sample and leaves the good one alone.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { check } from '../tidy/check.js';
import { citations, citationsOfText, readSpecification } from '../tidy/citations.js';
import { functionsOf } from '../tidy/functions.js';
import { machinePaths } from '../tidy/prose.js';
import { readSource } from '../tidy/source.js';
import { findUnscopedStyles } from '../tidy/styles.js';

/** Rules with their lines that a file breaks; that it is imported is taken for granted. */
function findings(path: string, text: string): readonly string[] {
  return check([readSource(path, text)], [])
    .filter(({ rule }) => rule !== 'dead file')
    .map(({ line, rule }) => `${line} ${rule}`);
}
const PURE = 'state/src/x.ts';
const SHELL = 'node/src/x.ts';
const fill = (count: number, line = 'x();'): string => `${line}\n`.repeat(count);

test('scanner: comments, strings, templates and patterns are no code', () => {
  const text = [
    "const a = 'any'; // any",
    'const b = `any ${a as unknown} any ${`${b}`}`; /* any */ const c = 1;',
    'const d = /[/\'any]/.test(a) ? 4 / 2 : "it\'s";',
    'const e = 1;',
  ].join('\n');
  const { code, comments, strings } = readSource('core/src/x.ts', text);
  assert.equal(code.length, text.length);
  assert.ok(!code.includes('any'));
  for (const kept of ['as unknown', 'const c = 1', '4 / 2', 'const e = 1']) {
    assert.ok(code.includes(kept), kept);
    assert.equal(code.indexOf(kept), text.indexOf(kept));
  }
  assert.deepEqual(
    comments.map(({ line, text: comment }) => [line, comment]),
    [
      [1, '// any'],
      [2, '/* any */'],
    ],
  );
  assert.equal(strings[0]?.text, "'any'");
  assert.equal(strings.at(-1)?.text, '"it\'s"');
});

test('functions: every way of writing one, and no control block', () => {
  const text = `function a(x: number) {
}
const b = (x: number): string => {
};
class C { d(): { readonly e: string } | undefined {
  if (x) {
    for (const y of z) {
    }
  }
} }
const f = async () => ({
});
interface G { h: string }
const i = { j: 1 };
class K extends L {
  m = 1;
}
`;
  const spans = functionsOf(readSource(PURE, text)).map(({ from, to }) => `${from}-${to}`);
  assert.deepEqual(spans, ['1-2', '3-4', '5-10', '11-12']);
});

test('width, function length, file length', () => {
  assert.deepEqual(findings(SHELL, `${'x'.repeat(100)}\n`), []);
  assert.deepEqual(findings(SHELL, `\n${'x'.repeat(101)}\n`), ['2 width']);
  const f = (lines: number): string => `\nexport function f() {\n${fill(lines - 2)}}\n`;
  assert.deepEqual(findings(SHELL, f(70)), []);
  assert.deepEqual(findings(SHELL, f(71)), ['2 function length']);
  assert.deepEqual(findings(SHELL, fill(500)), []);
  assert.deepEqual(findings(SHELL, fill(501)), ['0 file length']);
});

test('banned everywhere', () => {
  for (const [text, rule] of [
    ['let x: any;', 'any'],
    ['f(x as any);', 'any'],
    ['const m = new Map<string, any>();', 'any'],
    ['let x: any[];', 'any'],
    ["throw new Error('no');", 'bare error'],
    ["throw new RangeError('no');", 'bare error'],
    ['export default f;', 'default export'],
    ['enum A { B, C }', 'enum'],
    ['at.toLocaleString();', 'machine language'],
    ['const enum A { B }', 'enum'],
    [`// ${'TO'}DO: later`, 'later'],
    [`/* ${'FIX'}ME */`, 'later'],
    [`const a = '${'XX'}X';`, 'later'],
  ] as const)
    assert.deepEqual(findings(SHELL, text), [`1 ${rule}`], text);
  const good = "const any = z.enum(['a']); throw new ProtocolError('X', 'any'); // any Error";
  assert.deepEqual(findings(SHELL, good), []);
  assert.deepEqual(findings('node/test/x.test.ts', "throw new Error('a peer');"), []);
});

test('banned in pure rooms, allowed in the shell', () => {
  for (const [text, rule] of [
    ['const t = Date.now();', 'clock'],
    ['const t = performance.now();', 'clock'],
    ['const r = Math.random();', 'chance'],
    ['setTimeout(f, 5);', 'timer'],
    ['const f = async () => 1;', 'waiting'],
    ['await f();', 'waiting'],
    ['let p: Promise<void>;', 'waiting'],
    ['const n = Number(x);', 'number'],
    ['const n = Number.parseInt(x);', 'number'],
    ['const n = x * 0.5;', 'float'],
    ['const n = Math.sqrt(x);', 'library arithmetic'],
    ['a.localeCompare(b);', 'locale'],
    ["x.toLocaleString('en');", 'locale'],
    ['console.log(x);', 'shell'],
  ] as const) {
    const found = findings(PURE, text);
    assert.ok(found.includes(`1 ${rule}`), `${text}: ${found.join()}`);
    assert.deepEqual(findings(SHELL, text), [], text);
    const inTests = rule === 'chance' ? ['1 unseeded'] : [];
    assert.deepEqual(findings('state/test/x.test.ts', text), inTests, text);
  }
  assert.deepEqual(findings(PURE, 'const n = Math.floor(x / 2); // 0.5 of the Date'), []);
});

test('a test draws no cases without a seed', () => {
  for (const text of ['fc.assert(property);', 'const seed = randomInt(9);'])
    assert.deepEqual(findings('node/test/x.test.ts', text), ['1 unseeded'], text);
});

test('file names', () => {
  for (const name of ['utils', 'util', 'helpers', 'common', 'misc'])
    assert.deepEqual(findings(`node/src/${name}.ts`, ''), ['0 file name'], name);
  assert.deepEqual(findings('node/src/common/x.ts', ''), ['0 file name']);
  assert.deepEqual(findings('node/src/commonGround.ts', ''), []);
});

test('import directions between rooms', () => {
  const of = (path: string, imported: string): readonly string[] =>
    findings(path, `import { x } from '${imported}';`);
  const bad = ['1 import'];
  assert.deepEqual(of('core/src/x.ts', '../../market/src/a.js'), bad);
  assert.deepEqual(of('core/src/codec/x.ts', '../../../state/src/a.js'), bad);
  assert.deepEqual(of('market/src/x.ts', '../../core/src/a.js'), []);
  assert.deepEqual(of('market/src/x.ts', '../../state/src/a.js'), bad);
  assert.deepEqual(of('consensus/src/x.ts', '../../state/src/a.js'), bad);
  assert.deepEqual(of('node/src/x.ts', '../../market/src/a.js'), bad);
  assert.deepEqual(findings(SHELL, "import type { A } from '../../market/src/a.js';"), []);
  assert.deepEqual(of('cli/src/commands/start.ts', '../../../node/src/process/process.js'), []);
  assert.deepEqual(of('cli/src/commands/stop.ts', '../../../node/src/process/process.js'), bad);
  assert.deepEqual(of('rpc/src/x.ts', '../../tools/sim/src/a.js'), bad);
  assert.deepEqual(of('node/src/x.ts', '../test/a.js'), bad);
  for (const name of ['operator', 'community', 'formats', 'bills', 'home', 'node', 'web', 'rpc'])
    assert.deepEqual(of(`${name}/src/x.ts`, '../../lab/src/demo/a.js'), bad, name);
  assert.deepEqual(of('cli/src/x.ts', '../../lab/src/demo/a.js'), []);
  assert.deepEqual(of('rpc/src/methods/x.ts', '../server/a.js'), bad);
  assert.deepEqual(of('rpc/src/methods/x.ts', '../protocol/a.js'), []);
  assert.deepEqual(of('node/src/x.ts', '../../tools/a.js'), bad);
  assert.deepEqual(of('node/test/x.test.ts', '../../tools/sim/src/a.js'), []);
  const long =
    "import {\n  a,\n  b,\n} from '../../tools/sim/src/a.js';\nf('../../tools/sim/src/a.js');";
  assert.deepEqual(findings(SHELL, long), ['4 import']);
  assert.deepEqual(findings(SHELL, "export * from '../../tools/sim/src/a.js';"), bad);
  assert.deepEqual(findings(SHELL, "const a = await import('../../tools/sim/src/a.js');"), bad);
  assert.deepEqual(findings(SHELL, "import '../../tools/sim/src/a.js';"), bad);
});

test('packages and Node in their places', () => {
  const of = (path: string, imported: string): readonly string[] =>
    findings(path, `import { x } from '${imported}';`);
  for (const [name, good] of [
    ['libp2p', 'node/src/net/libp2p/a.ts'],
    ['@libp2p/tcp', 'node/src/net/libp2p/a.ts'],
    ['@chainsafe/libp2p-noise', 'node/src/net/libp2p/a.ts'],
    ['level', 'node/src/store/a.ts'],
    ['sodium-native', 'platform/src/crypto/a.ts'],
    ['fastify', 'rpc/src/server/a.ts'],
    ['@fastify/websocket', 'rpc/src/server/a.ts'],
    ['commander', 'cli/src/a.ts'],
    ['@noble/hashes/sha2.js', 'core/src/a.ts'],
    ['msgpackr', 'core/src/codec/a.ts'],
  ] as const) {
    assert.deepEqual(of(good, name), [], `${name} in ${good}`);
    assert.deepEqual(of('tools/sim/src/a.ts', name), ['1 import'], name);
  }
  assert.deepEqual(of('node/src/net/dialler.ts', 'libp2p'), ['1 import']);
  assert.deepEqual(of('node/src/commands.ts', 'commander'), ['1 import']);
  assert.deepEqual(of(PURE, 'node:fs'), ['1 import']);
  assert.deepEqual(of('client/src/a.ts', 'node:fs'), ['1 import']);
  assert.deepEqual(of(PURE, 'zod'), ['1 import']);
  assert.deepEqual(of(SHELL, 'node:fs'), []);
});

test('dead files: imported by a test is not imported', () => {
  const source = (path: string, text = ''): ReturnType<typeof readSource> => readSource(path, text);
  const dead = (...sources: ReturnType<typeof readSource>[]): readonly string[] =>
    check(sources, []).map(({ file, rule }) => `${file} ${rule}`);
  const main = source('cli/src/main.ts', "import { a } from './a.js';");
  assert.deepEqual(dead(main, source('cli/src/a.ts')), []);
  assert.deepEqual(dead(main, source('cli/src/b.ts')), ['cli/src/b.ts dead file']);
  const spec = source('cli/test/b.test.ts', "import { b } from '../src/b.js';");
  assert.deepEqual(dead(main, spec, source('cli/src/b.ts')), ['cli/src/b.ts dead file']);
  const url = "new Worker(new URL('./worker.js', import.meta.url));";
  assert.deepEqual(dead(source('node/src/main.ts', url), source('node/src/worker.ts')), []);
});

test('rule ids have one form', () => {
  for (const bad of [
    'see market-call rule 8',
    'consensus section 4',
    'consensus.md, section 4',
    'settlement § 3',
    'the market-call market',
    'light-clients',
  ])
    assert.deepEqual(findings(PURE, `// ${bad}\n`), ['1 rule id'], bad);
  for (const good of [
    'market-call 8',
    'market-call 15-17, A10',
    'consensus 3.5a and settlement of the period',
    'conventions "Lists"',
    'meters-and-grid "Meters"',
    'market-bilateral D',
    'spec/light-clients.md',
  ])
    assert.deepEqual(findings(PURE, `// ${good}\n`), [], good);
  assert.deepEqual(findings(PURE, '// as settled (market-call\n// 8) before\n'), []);
  assert.deepEqual(findings(PURE, '// as settled (market-call\n// and so) before\n'), [
    '1 rule id',
  ]);
});

test('a rule that is cited stands in the specification', () => {
  const page = [
    '# Consensus',
    '## 3a Messages',
    '- **3a.1** A certificate is ...',
    '  - **3.5b** Each entry ...',
    '| **G1** | a row |',
    'In a sentence **9.1** is no entry.',
    '- **Sealed bid** ...',
    '## `Market clear`',
  ].join('\n');
  const spec = readSpecification([{ path: 'docs/spec/consensus.md', text: page }]);
  const cite = (rules: string): string => ['consensus', rules].join(' ');
  const found = (text: string): readonly string[] =>
    citations(readSource(SHELL, text), spec).map(({ line, instead }) => `${line} ${instead}`);
  for (const good of [
    '3a',
    '3a.1, 3.5b',
    '3a to 3.5b',
    'G1 and 3a',
    '"Sealed bid"',
    '"market clear"',
  ])
    assert.deepEqual(found(`// so (${cite(good)}).`), [], good);
  const wrong = (rule: string) =>
    `docs/spec/consensus.md has no rule ${rule}: cite one that it has`;
  assert.deepEqual(found(`// so (${cite('3a.1, 9.1')})`), [`1 ${wrong('9.1')}`]);
  assert.deepEqual(found(`test('${cite('3.5')}: a lock', f);`), [`1 ${wrong('3.5')}`]);
  assert.deepEqual(found(`// so (${cite('"Bytes"')})`), [`1 ${wrong('bytes')}`]);
  assert.deepEqual(found('a();\n/**\n * as (consensus\n * 3a, 4)\n */'), [`3 ${wrong('4')}`]);
  assert.deepEqual(found('a();\n// as (consensus 3a,\n// 3.5a-b)'), [`2 ${wrong('3.5a')}`]);
  const elsewhere = `// so (${['settlement', '1'].join(' ')})`;
  assert.match(found(elsewhere)[0] ?? 'nothing', /settlement\.md has no rule 1/);
  const text = `one\ntwo ${cite('7')}\n`;
  assert.equal(citationsOfText({ path: 'README.md', text }, spec)[0]?.line, 2);
});

test('machine paths', () => {
  const path = ['', 'home', 'somebody', 'x'].join('/');
  assert.deepEqual(findings(SHELL, `const a = '${path}';`), ['1 machine path']);
  assert.deepEqual(findings(SHELL, `// see ${path}`), ['1 machine path']);
  assert.deepEqual(findings(SHELL, `// see \`.${path}\` and https://example.org${path}`), []);
  assert.equal(machinePaths('README.md', `a\nrun ${path}\n`)[0]?.line, 2);
});

test('an exception silences its rule in its file, and is found when nothing needs it', () => {
  const bad = readSource('cli/src/main.ts', 'let x: any;');
  const exception = { rule: 'any', file: 'cli/src/main.ts', reason: 'a test' };
  assert.deepEqual(check([bad], [exception]), []);
  const other = { ...exception, rule: 'enum' };
  const rules = check([bad], [other]).map(({ rule }) => rule);
  assert.deepEqual(rules.sort(), ['any', 'exception']);
});

test('circles: also of types, through other files and by a later import; two ways are none', () => {
  const found = (last: string): readonly string[] => {
    const sources = [
      readSource('web/src/main.ts', "import { a } from './a.js';\nimport { c } from './c.js';"),
      readSource('web/src/a.tsx', "import { b } from './b.js';"),
      readSource('web/src/b.ts', "export { c as b } from './c.js';"),
      readSource('web/src/c.ts', last),
    ];
    return check(sources, []).map(({ rule, instead }) => `${rule} ${instead.split(':')[0]}`);
  };
  const circle = ['circle web/src/a.tsx -> web/src/b.ts -> web/src/c.ts -> web/src/a.tsx'];
  assert.deepEqual(found('export const c = 1;'), []);
  assert.deepEqual(found("import type { A } from './a.js';"), circle);
  assert.deepEqual(found("export const c = () => import('./a.js');"), circle);
});

test("a view's selector needs a class that only its folder uses and styles", () => {
  const listLines = (text: string): number[] =>
    findUnscopedStyles([
      { path: 'web/src/console/views/a/a.css', text },
      { path: 'web/src/console/views/a/a.tsx', text: '<p class="own hint checklist" />' },
      { path: 'web/src/console/views/b/b.tsx', text: "<p class={isOn ? 'hint' : ''} />" },
      { path: 'web/src/kit/style.css', text: '.checklist > li { margin: 0; }' },
      { path: 'web/src/member/page.tsx', text: '<p class="own" />' },
    ]).map(({ line }) => line);
  assert.deepEqual(listLines('.own .hint, .own :is(a, b), dialog:has(.own) { top: 0; }'), []);
  for (const selector of ['.checklist > li', '.hint', '.own, p', 'p:not(.own)', ':is(.own, p)'])
    assert.deepEqual(listLines(`/* .own */\n@media print { ${selector} { top: 0; } }`), [2]);
});
