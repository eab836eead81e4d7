// The findings that homes of releases have saved.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { judgeFinding } from '../../src/verify/findingVerdict.js';

interface Figure {
  readonly subject: string;
  readonly expected: string;
  readonly found: string;
}

const selectFigures = (all: readonly Figure[]) =>
  all.map(({ subject, expected, found }) => [subject, expected, found]);

for (const release of ['f79d9970', '9b5d0e6b'])
  test(`light-clients 5.4: a finding of ${release} shows that release's differences`, async () => {
    const stored = readFileSync(`test/released/${release}/homes/findings.json.br`);
    const findings = JSON.parse(brotliDecompressSync(stored).toString());
    assert.equal(findings.length, 5);
    for (const { lie, finding, genesis, differences } of findings) {
      const verdict = await judgeFinding(finding, readGenesis(JSON.parse(genesis)));
      assert.ok('differences' in verdict, `${lie}: ${verdict.status}`);
      assert.deepEqual(selectFigures(verdict.differences), selectFigures(differences), lie);
    }
  });
