// Cuts, repeats, renames and wraps what arrives through a real folder and a real mailbox. The books
// must equal those of the whole files, and the inbox must count every arrival once.
// The gate runs: /fixed seed/
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { listRuns } from '../../test/seed.js';
import { DOVECOT_SKIP as skip } from '../../test/support/dovecot.js';
import { readInbox } from '../src/inbox/waiting.js';
import {
  attachFile,
  drawLayout,
  drawMeterFile,
  drawPayments,
  forwardMail,
  joinParts,
  openCommunity,
  signContent,
  writeExport,
  writeMail,
  writePart,
  writeStatement,
} from './arrivals.js';
import { connectFolder, connectMailbox } from './inboxSources.js';

/** Each fetch from a folder waits two seconds, so the communities run side by side. */
const COMMUNITIES = { fixed: 2, second: 16 };
const ROUNDS = 3;

/** Each export follows the one before it, and may repeat that one's rows. */
function drawFiles(random: Random) {
  const layout = drawLayout(random);
  const [first, second] = [drawPayments(random, 0), drawPayments(random, 1)];
  const opening = first.reduce((sum, { cents }) => sum + cents, 0n);
  const files = [
    writeExport(layout, first),
    random.chance(0.5)
      ? writeExport(layout, second, opening)
      : writeExport(layout, [...first, ...second]),
    writeStatement(drawPayments(random, 2)),
    ...[10, 11, 12].map((day) => drawMeterFile(random, day)),
  ];
  return { layout, files };
}

/** Most harm is done by a cut shortly before the end of a row. */
function cutFile(random: Random, bytes: Uint8Array): Uint8Array {
  const at = random.below(bytes.length);
  const rowEnd = bytes.indexOf(0x0a, at) + 1 || bytes.length;
  return bytes.subarray(0, random.chance(0.5) ? at : Math.max(0, rowEnd - 1 - random.below(8)));
}

function packFile(random: Random, name: string, bytes: Uint8Array): [string, Uint8Array] {
  if (random.chance(0.7)) return [name, bytes];
  if (random.chance(0.5)) return [`${name}.gz`, gzipSync(bytes)];
  return [`${name}.zip`, zipSync({ [name]: bytes }, { mtime: '2026-06-15' })];
}

function wrapFile(random: Random, name: string, bytes: Uint8Array): string {
  const part = random.chance(0.5)
    ? attachFile(name, bytes)
    : writePart(`Content-Type: text/plain; name="${name}"`, bytes);
  let content = joinParts(part);
  for (let depth = random.below(3); depth > 0; depth--)
    content = random.chance(0.3)
      ? signContent(content)
      : joinParts(forwardMail(content, random.pick(['inline', 'attachment'])));
  return writeMail(content);
}

async function checkCommunity(t: TestContext, seed: number): Promise<void> {
  const random = createRandom(seed);
  const { layout, files } = drawFiles(random);
  const [model, community] = [openCommunity(t, layout), openCommunity(t, layout)];
  for (const [index, bytes] of files.entries()) model.take(`${index}.csv`, bytes);
  const { register } = community;
  const [folder, mailbox] = [await connectFolder(register), await connectMailbox(t, register)];
  /** A file that returns to its path with the same bytes is the same arrival. */
  const [inFolder, trace] = [new Set<string>(), [`seed ${seed} ${JSON.stringify(layout)}`]];
  const wholeRounds = files.map(() => random.below(ROUNDS));
  let mails = 0;
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, whole] of files.entries()) {
      const isWhole = round === wholeRounds[index] || random.chance(0.15);
      const given = random.chance(0.6) ? `${index}.csv` : `${index} (${round}).csv`;
      const isCutInside = !isWhole && random.chance(0.7);
      const [name, packed] = packFile(random, given, isCutInside ? cutFile(random, whole) : whole);
      const bytes = isWhole || isCutInside ? packed : cutFile(random, packed);
      const isMailed = random.chance(0.5);
      trace.push(`${round} ${isMailed} ${name} ${JSON.stringify(String(Buffer.from(bytes)))}`);
      if (isMailed) {
        mailbox.server.deliver(wrapFile(random, name, bytes));
        mails++;
      } else {
        writeFileSync(join(folder.path, name), bytes);
        inFolder.add(`${name} ${Buffer.from(bytes).toString('hex')}`);
      }
    }
    for (const source of random.shuffle([folder, mailbox])) await source.fetchNew();
  }
  const inbox = readInbox(register);
  const story = trace.join('\n');
  assert.deepEqual(readInbox(model.register).waiting, [], story);
  assert.equal(model.readBooks().values.length, 3, story);
  assert.deepEqual(community.readBooks(), model.readBooks(), story);
  assert.deepEqual(community.listFaults(), [], story);
  const countAll = (): number => Object.values(readInbox(register).counts).reduce((a, b) => a + b);
  assert.equal(countAll(), mails + inFolder.size, story);
  const { imported, waiting, ignored } = inbox.counts;
  const listed = inbox.waiting.reduce((sum, { count }) => sum + count, 0);
  assert.deepEqual([listed, inbox.recent.length], [waiting, imported + ignored], story);
  await Promise.all([folder.fetchAll(), mailbox.fetchAll()]);
  assert.equal(countAll(), mails + inFolder.size, story);
  assert.deepEqual(community.readBooks(), model.readBooks(), story);
}

for (const { seed, isFixed } of listRuns(1))
  test(`whatever arrives is accounted for, ${isFixed ? 'fixed' : 'second'} seed`, {
    skip,
  }, async (t) => {
    const length = isFixed ? COMMUNITIES.fixed : COMMUNITIES.second;
    const runs = Array.from({ length }, (_, index) => checkCommunity(t, seed * 100 + index));
    for (const result of await Promise.allSettled(runs))
      if (result.status === 'rejected') throw result.reason;
  });

for (const { seed, count } of listRuns(2))
  test(`by hand, a cut at any byte adds nothing to the whole export, seed ${seed}`, (t) => {
    for (let run = 0; run < count; run++) {
      const random = createRandom(seed + run);
      const layout = drawLayout(random);
      const { register, importByHand, readBooks } = openCommunity(t, layout);
      const whole = writeExport(layout, drawPayments(random, 0).slice(0, 3));
      const book = (...files: Uint8Array[]) =>
        register.rehearse(() => {
          for (const bytes of files)
            try {
              importByHand(bytes);
            } catch (error) {
              assert.ok(
                bytes !== whole && (error as { code: string }).code === 'FILE_FORMAT',
                `${error}`,
              );
            }
          return readBooks();
        });
      const expected = book(whole);
      for (let length = whole.indexOf(0x0a); length < whole.length; length++) {
        const cut = whole.subarray(0, length);
        const story = `${JSON.stringify(layout)}\n${whole}\n${cut}`;
        assert.deepEqual(book(cut, whole), expected, `before: ${story}`);
        assert.deepEqual(book(whole, cut), expected, `after: ${story}`);
      }
    }
  });
