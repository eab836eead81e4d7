// The register's findings and refusals, as a command prints them and as a page shows them.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { messages as german } from '../../messages/generated/de/errors.js';
import { ExplainedError, formatEnglish } from '../../messages/src/explainedError.js';
import { type Explanation, formatExplanation } from '../../messages/src/explanation.js';
import { openRegister } from '../src/office/openRegister.js';
import type { Register } from '../src/register/database.js';
import { mergeMembers } from '../src/importing/importMembers.js';
import { type MemberForm, saveMemberForm } from '../src/office/memberForm.js';
import { readMemberList } from '../src/importing/memberList.js';

const formatGerman = (text: Explanation): string => formatExplanation(text, german, 'page');

function createRegister(t: TestContext): Register {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-explanations-'));
  const register = openRegister(dir, { create: true });
  t.after(() => {
    register.close();
    rmSync(dir, { recursive: true });
  });
  return register;
}

test('the findings of a member list are worded for a command and for a page', (t) => {
  const register = createRegister(t);
  const file = join(register.dir, 'list.csv');
  const rows = [
    'Mitgliedsnummer;Name;E-Mail;Zählpunkt;Richtung;Ab;',
    '1;Member 1;one@example.org;A;Bezug;;x',
    '1;Member 9;nine@example.org;;;;',
    '2;Member 2;none;A;Bezug;soon;',
  ];
  writeFileSync(file, rows.join('\n'));
  const list = readMemberList(file);
  const { warnings, errors } = register.rehearse(() => mergeMembers(register, list));
  const findings = [...warnings, ...errors];
  assert.deepEqual(findings.map(formatEnglish), [
    'column "column 7" is left out: 1 cell, in line 2',
    'line 4: E-Mail "none": expected a mail address, or up to 5 with commas between them; ' +
      'it is left out',
    'line 4: Ab "soon": expected an unambiguous date since 1970, such as 2026-04-01 (see --dates)',
    'lines 2 and 3: one member number with different name, mail',
    'line 4: metering point A (consumption) is already held on some of these days: give the ' +
      'earlier holder a last day, and the later one a first day after it',
  ]);
  assert.deepEqual(findings.map(formatGerman), [
    'Die Spalte „Spalte 7“ wird ausgelassen: 1 Zelle in Zeile 2.',
    'Zeile 4: E-Mail „none“: Erwartet wird eine E-Mail-Adresse oder bis zu 5, durch Kommas ' +
      'getrennt. Der Wert wird ausgelassen.',
    'Zeile 4: Ab „soon“: Erwartet wird ein eindeutiges Datum ab 1970, etwa 2026-04-01 (siehe ' +
      '„Reihenfolge im Datum“).',
    'Die Zeilen 2 und 3 haben dieselbe Mitgliedsnummer, aber verschiedene Angaben bei ' +
      'Name, E-Mail-Adresse.',
    'Zeile 4: Der Zählpunkt A (Verbrauch) ist an einigen dieser Tage schon vergeben. Tragen Sie ' +
      'beim früheren Inhaber einen letzten Tag ein und beim späteren einen ersten Tag danach.',
  ]);
});

test('a refused form names its fields by their labels, and advises no command', (t) => {
  const register = createRegister(t);
  const explainRefusal = (form: Partial<MemberForm>): string[] => {
    try {
      saveMemberForm(register, { details: { name: 'Member 1' }, points: [], removed: [], ...form });
    } catch (error) {
      assert.ok(error instanceof ExplainedError);
      return [error.message, formatGerman(error.explanation)];
    }
    return assert.fail('the form was accepted');
  };
  assert.deepEqual(explainRefusal({ details: {} }), [
    'a new member needs name=NAME',
    'Ein neues Mitglied braucht einen Namen.',
  ]);
  assert.deepEqual(explainRefusal({ details: { name: 'Member 1', mandateDate: '0026-04-01' } }), [
    '"0026-04-01" is not a date; expected one such as 2026-04-01',
    '„0026-04-01“ ist kein gültiges Datum. Erwartet wird eines wie 2026-04-01.',
  ]);
  const point = { id: 'A', from: '', to: '', factor: '101', fraction: '', rank: '' };
  assert.deepEqual(explainRefusal({ points: [{ ...point, direction: 'consumption' }] }), [
    'A: factor: expected a part from 0% to 100%, such as 12.5%',
    'A, Teilnahme: Erwartet wird ein Anteil von 0 % bis 100 %, etwa 12,5 %.',
  ]);
});
