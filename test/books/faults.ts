// Faults of releases that the random years have to find. Each is put back by an edit of one
// compiled module while this process loads it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { register } from 'node:module';

type Fault = readonly [file: string, sound: RegExp, broken: string];

/** Only the years with restores find these. */
const RESTORE_FAULTS: Readonly<Record<string, Fault>> = {
  'lost-run-unposted': ['ledger/lostItems', /of postings\)/, 'of [])'],
  'lost-payment-as-credit': [
    'bank/lostPayments',
    /listRestorePoints\(register\).length === 0/,
    'true',
  ],
  'lost-file-collected-again': ['bank/lostFiles', /if \(state !== 'unmatched' \|\|/, 'if (true ||'],
  'lost-reissue-ignored': ['sharing/lostSeals', /if \(!isOpen\)/, 'if (true)'],
  'invoice-before-backup': [
    'invoices/documents',
    /register.run\('INSERT INTO held_documents/,
    "if (document.source !== 'fees') $&",
  ],
  'reissue-hides-run': [
    'invoices/held',
    /documents.number NOT IN \(SELECT document FROM held_documents\)/,
    'run NOT IN (SELECT d.run FROM held_documents JOIN documents AS d ON d.number = document)',
  ],
};

export const FAULTS: Readonly<Record<string, Fault>> = {
  ...RESTORE_FAULTS,
  'transfer-beside-debit': [
    'bank/repeats',
    /export function compareReports\(.*\{$/m,
    `$& if (a.statement && !b.statement && a.day === b.day && agree(a.iban, b.iban))
      return SCORE.sameById;`,
  ],
  'disputed-transfer-booked': ['bank/receipts', /if \(isDisputed\)/, 'if (false)'],
  'letter-ignores-file': ['letters/plans', /ordersOf.get\(member\) \?\? \[\]/, '[]'],
  'paid-called-open': ['letters/plans', /knownDay >= day/, 'true'],
  'letter-without-balance': [
    'letters/issue',
    /return \{ ...printed, documents,/,
    '$& balanceCents: sumCents(documents),',
  ],
  'correction-in-own-pdf': ['letters/issue', /needsOwnPdf\(document\) \?/, 'true ?'],
  'change-not-told': ['letters/told', /return unannounced.length > 0/, 'return false'],
  'file-takes-one-run': ['bank/sepa', /addressees\?.has\(open.member\) === true/, 'false'],
  'fee-unproved': ['billing/seals', /await publishFees\(office\);/, ''],
  'raise-called-valid': ['../../bills/src/sharing/raises', /cents <= 0n/, 'true'],
  'skipped-statement': ['bank/agreement', /listGaps\(register, id, chain\)/, '[]'],
  'return-without-id': ['bank/matchOrders', /if \(mandate \+ iban === ''\)/, 'if (true)'],
  'debit-after-return': ['mandates/mandate', / : 'suspended'/, " : 'active'"],
  'new-iban-unmarked': ['bank/pain', /AmdmntInd/g, 'Other'],
  'write-off-paid-out': ['ledger/settle', /AND kind = 'writeOff' GROUP/, 'AND 0 GROUP'],
  'debit-beside-unassigned': ['bank/holds', /findDoubtfulMembers\(register\)/, '[]'],
  'return-called-open': ['bank/memberStates', /state === 'returned'/, 'false'],
  'credit-unused': ['ledger/settle', /nets \|\| canOffset\(credit, debt\)/, 'nets'],
  'payment-on-day-of-assignment': ['ledger/countedDay', /\$\{selectBankDay\(of\)\}/, 'NULL'],
  'input-vat-deducted': ['ledger/inputVat', /'lastDay IS NULL'/, "'1'"],
  'undo-rewrites-past': [
    'ledger/post',
    /appendReversal\(register, entry\);/,
    `{ register.exec('DROP TRIGGER IF EXISTS ledger_line_stays');
      register.run('DELETE FROM ledger_lines WHERE entry = ?', entry.id); }`,
  ],
  'cash-not-in-journal': [
    'bank/pointLedger',
    /if \(!isPosted\(register, change\)\)/,
    'if (!isPosted(register, change) && !isCash(change))',
  ],
  'erase-after-move': ['sharing/corrections', /erased.has\(namePoint\(point\)\)/, 'false'],
  'erased-share-stays': [
    'sharing/standIns',
    /figures.map\(\(figure\) => figure\[point.direction\]\)/,
    'point.shared',
  ],
  'erased-change-lost': ['sharing/pendingCorrections', /if \(sums !== undefined\)/, 'if (false)'],
  'late-entry-gaps': [
    'sharing/freeze',
    /if \(old === undefined \|\| \(isReplaced/,
    'if ((isReplaced',
  ],
  'late-fractions': [
    'sharing/corrections',
    /followsSettings \? \{ ...old, ...settings \} : old/,
    'old',
  ],
  'wrong-price-stays': ['register/settings', /closedDays: 'correct'/, "closedDays: 'keep'"],
  'arrears-hidden': ['prepaid/balances', /arrearsCents: -sumOf/, 'arrearsCents: 0n * sumOf'],
  'vat-without-day': ['register/memberFacts', /findRow\('vat', day\)\?.value \?\? /, ''],
};

export function applyFault(name: string): { url: string; source: string } {
  const [file, sound, broken] =
    FAULTS[name] ?? assert.fail(`choose a fault among ${Object.keys(FAULTS).join(', ')}`);
  const url = new URL(`../../community/src/${file}.js`, import.meta.url);
  const text = readFileSync(url, 'utf8');
  assert.match(text, sound, `${name} has no place in ${file}`);
  return { url: url.href, source: text.replace(sound, broken) };
}

export function plantFault(name: string): void {
  const hook = `const { url, source } = ${JSON.stringify(applyFault(name))};
    export const load = (at, context, next) =>
      at === url ? { format: 'module', source, shortCircuit: true } : next(at, context);`;
  register(`data:text/javascript,${encodeURIComponent(hook)}`);
}

/** Each fault needs a process of its own. `main` is the program that plays the years. */
export function searchFaults(main: string, seeds: number): boolean {
  const results = Object.keys(FAULTS).map((name) => {
    const years = name in RESTORE_FAULTS ? '--restores' : '--tour';
    const args = ['--fault', name, years, '--seeds', `${seeds}`, '--shrink', '0'];
    const { stdout } = spawnSync(process.execPath, [main, ...args], { encoding: 'utf8' });
    const found = /^seed .* FAILED: .*/m.exec(stdout)?.[0];
    console.log(`${name}: ${found ?? `NOT FOUND in ${seeds} seeds`}`);
    return found !== undefined;
  });
  return results.every(Boolean);
}
