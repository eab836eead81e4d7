// Checks Busbar and the mock grid operator against EDA's published schemas, which are not part of
// this project, and reads sample answers (docs/developers/testing.md). It needs xmllint.
//
//   npm run check:eda -- SCHEMAS [SAMPLES]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readAnswer, readHead } from '../../formats/src/eda/answers.js';
import { isKnownMessage } from '../../formats/src/eda/versions.js';
import { readContent } from '../../formats/src/intervals/recognise.js';
import { queueRequests, type RequestForm } from '../src/eda/ask.js';
import { queueListRequests } from '../src/eda/plan.js';
import { readEdaSettings } from '../src/eda/survey.js';
import { EdaRegister, START } from './edaRegister.js';
import { namePoint } from './mockGrid.js';

const [schemas = assert.fail('name the folder of the schemas'), samples] = process.argv.slice(2);
const point = namePoint(1);
using site = new EdaRegister();
const answers: { xml: string }[] = [];
let day = START;

async function exchange(): Promise<void> {
  await site.send();
  answers.push(...site.mails);
  site.read(site.mails.splice(0).filter(({ code }) => code !== 'DATEN_CRMSG'));
  site.goTo(++day);
}

async function ask(form: Omit<RequestForm, 'point'>): Promise<void> {
  for (const refusal of [76, undefined]) {
    if (refusal) site.grid.refusals.set(point, refusal);
    queueRequests(site.register, [{ point, ...form }]);
    await exchange();
  }
}

site.addPoint(point);
queueListRequests(site.register, readEdaSettings(site.register));
await exchange();
await ask({ kind: 'register' });
site.grid.consent(point);
await exchange();
await ask({ kind: 'factor', percent: 50 });
await ask({ kind: 'values', day: '2027-03-19' });
await ask({ kind: 'end', day: '2027-04-30' });
site.grid.revoke(point, day);
await exchange();

for (const { xml } of [...site.grid.requests, ...answers]) {
  const { schema, code } = readHead(Buffer.from(xml)) ?? assert.fail(xml);
  const file = join(schemas, `${schema.replace(' ', '_').replace('.', 'p')}.xsd`);
  execFileSync('xmllint', ['--noout', '--nonet', '--schema', file, '-'], {
    input: xml,
    stdio: 'pipe',
  });
  console.log(`valid: ${code} (${schema})`);
}

for (const file of samples ? globSync(join(samples, '**/*.xml')) : []) {
  const bytes = readFileSync(file);
  const head = readHead(bytes);
  if (head === undefined || !isKnownMessage(head.code, head.schema)) continue;
  const isValues = head.code === 'DATEN_CRMSG';
  const content = isValues
    ? `${readContent(file, bytes, {}).series.length} series`
    : readAnswer(bytes, head);
  if (content !== undefined) console.log(`read: ${file}\n  ${JSON.stringify(content)}`);
}
