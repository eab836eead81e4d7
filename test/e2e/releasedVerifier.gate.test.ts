// The verifier accepts the PDFs that releases saved, and those that today's program prints for the
// two communities of 0.8.0, which run on real nodes.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { PROGRAM, VERIFIER_FILE } from '../../operator/src/installation.js';
import { VerifierPage } from '../../web/test/verifierPage.js';
import { noBrowser, openBrowser } from '../browser.js';
import { COMMUNITY_KINDS, Community, moveToFreePorts } from '../released/community.js';
import { releases, unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';

const RELEASE = '2c2469a2';
const skip = noBrowser;
const root = createTempFolder('verifier');
const browser = skip ? undefined : await openBrowser();
after(() => browser?.close());

const open = (t: TestContext) => VerifierPage.open(t, browser ?? assert.fail());

function unpack(archive: string, release = RELEASE): (name: string) => string {
  const dir = mkdtempSync(join(root, 'saved-'));
  unpackArchive(release, archive, dir);
  return (name) => join(dir, name);
}

async function startCommunity(t: TestContext, kind: string): Promise<Community> {
  const locate = unpack(`communities/${kind}`);
  const { stoppedMs } = JSON.parse(readFileSync(locate('recorded.json'), 'utf8'));
  const community = new Community(locate('.'), PROGRAM, stoppedMs);
  t.after(() => community.stop());
  await moveToFreePorts(community);
  await community.start();
  return community;
}

for (const release of releases().slice(releases().indexOf(RELEASE)))
  for (const kind of COMMUNITY_KINDS)
    test(`the ${kind} invoices of ${release} get its verdicts`, { skip }, async (t) => {
      const locate = unpack(`documents/${kind}`, release);
      const names = readdirSync(locate('.')).filter((name) => name.endsWith('.pdf'));
      const partly: string[] = JSON.parse(readFileSync(locate('partly.json'), 'utf8'));
      const page = await open(t);
      const alone = await page.checkStatuses(...names.map((name) => readFileSync(locate(name))));
      // Later PDFs contain their genesis file.
      if (release === RELEASE) {
        assert.deepEqual(new Set(alone), new Set(['noGenesis']));
        assert.equal(await page.tab.locator('.fingerprint').count(), 0);
      } else
        assert.ok(alone.includes('validIfCompared') && !alone.includes('noGenesis'), `${alone}`);
      await page.check(readFileSync(locate('genesis.json')));
      await page.confirmFingerprint();
      const expect = (name: string): string => {
        // Its cancellation is among the files.
        if (name === 'reissue-1-0006.pdf') return 'cancelled';
        return partly.includes(name) ? 'partly-verified' : 'valid';
      };
      const shown = (await page.read()).slice(1);
      assert.deepEqual(
        names.map((name, i) => [name, shown[i]?.status]),
        names.map((name) => [name, expect(name)]),
      );
    });

test("today's prepaid invoice verifies alone, and vouches for one of 0.8.0", {
  skip,
}, async (t) => {
  const community = await startCommunity(t, 'prepaid');
  const page = await open(t);
  const [today] = await page.check(
    await community.site.download('billing_pdf', { number: '1-0002' }),
  );
  assert.equal(today?.status, 'validIfCompared', today?.text);
  assert.match(today.text, /Account in the market/);
  await page.confirmFingerprint();
  await page.tab.reload();
  const released = readFileSync(unpack('documents/prepaid')('invoice-1-0001-en.pdf'));
  assert.deepEqual(await page.checkStatuses(released), ['valid']);

  const served = await fetch(`${community.site.url}busbar-verify.html`);
  assert.match(served.headers.get('content-disposition') ?? '', /^attachment/);
  await community.run('verifier', '--out', 'busbar-verify.html');
  const saved = readFileSync(join(community.parent, 'busbar-verify.html'));
  for (const copy of [Buffer.from(await served.arrayBuffer()), saved])
    assert.ok(copy.equals(readFileSync(VERIFIER_FILE)));
});

test("today's sharing invoices show a cancellation, and keep the seals of 0.8.0", {
  skip,
}, async (t) => {
  const { site } = await startCommunity(t, 'sharing');
  const download = (number: string) => site.download('billing_pdf', { number });
  const page = await open(t);
  const [cancelled] = await page.check(await download('1-0006'));
  assert.equal(cancelled?.status, 'cancelled', cancelled?.text);
  assert.match(cancelled.text, /1-0021 says that it is cancelled\. Do not pay it\./);
  await page.confirmFingerprint();
  const released = readFileSync(unpack('documents/sharing')('reissue-1-0006.pdf'));
  const [today, old] = await page.check(await download('1-0021'), released);
  assert.deepEqual([today?.status, old?.status], ['valid', 'cancelled']);
  assert.match(today?.text ?? '', /cancels 1-0006[\s\S]*unbroken history with invoice 1-0006\./);
  assert.match(old?.text ?? '', /with invoice 1-0021\. Their seals agree/);
});
