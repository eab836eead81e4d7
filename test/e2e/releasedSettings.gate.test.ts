// An older community catches up with a new one's settings: in the browser for the switches, and by
// doing exactly what the console lists for the others.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { readSetting, SWITCH_NAMES } from '../../community/src/register/settingTable.js';
import { DAY_MS } from '../../core/src/time.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { openClient } from '../../operator/src/connection/client.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { noBrowser, openBrowser } from '../browser.js';
import { Community, moveToFreePorts } from '../released/community.js';
import { unpackArchive } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';

async function startSharing(t: TestContext) {
  const parent = createTempFolder('settings');
  unpackArchive('a219cf1', 'communities/sharing', parent);
  const { stoppedMs } = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const community = new Community(parent, PROGRAM, stoppedMs);
  t.after(() => community.stop());
  await moveToFreePorts(community);
  // The notice of an upgrade follows from the pace of blocks, which a day of rest slows down.
  await community.advanceTo(stoppedMs + DAY_MS);
  return community;
}

/** Returns what the console says to type, by the name of each missing setting. */
async function listOthers({ site }: Community) {
  const { others } = await site.call('settings_missing', {});
  return Object.fromEntries(others.map(({ name, input = '' }) => [name, input]));
}

const runListed = (community: Community, line = '', ...more: string[]) =>
  community.run(...line.split(' ').slice(1), ...more, '--dir', community.dir);

async function turnOnSwitches(t: TestContext, { site, dir }: Community) {
  const listOff = () =>
    site.useOffice(({ register }) => SWITCH_NAMES.filter((name) => !readSetting(register, name)));
  const browser = await openBrowser();
  t.after(() => browser.close());
  const ui = new ConsolePage(() => '');
  ui.page = await ui.open(browser, `${site.url}console/`);
  await ui.signIn();
  await ui.goTo('Settings');
  await ui.page.getByText('9 settings need a step by hand').click();
  await ui.see('busbar sharing init --closed-days correct');
  await ui.see('The chain first needs rules version 8 or later.');
  await ui.see(`at the top of ${join(dir, 'node.toml')}`);
  await ui.checkFit('missing settings');
  await ui.press('Review the switches');
  await ui.see('pays or receives only the difference', ui.findDialog());
  assert.equal(await ui.findDialog().getByRole('listitem').count(), SWITCH_NAMES.length);
  assert.deepEqual(await listOff(), SWITCH_NAMES);
  await ui.submit('Turn all on');
  assert.deepEqual(await listOff(), []);

  await ui.page.locator('[name=delaysErasure]:checked').waitFor();
  await ui.page.getByLabel('Stop before an early erasure').uncheck();
  await ui.fillForm({});
  await ui.see('One switch is off here.');
  assert.deepEqual([await listOff(), ui.faults], [['delaysErasure'], []]);
}

/** An upgrade begins at a height. A new tariff makes a block without waiting for the idle time. */
async function reachUpgrade({ site, dir }: Community) {
  const client = openClient({ dir });
  const prices = { sell: '0.1', monthlyFee: '0', vat: '0', creditVat: '0' };
  let digits = 100;
  await until('the newest rules', async () => {
    await site.call('tariffs_publish', {
      form: { from: '2026-06-01', buy: `0.${++digits}`, ...prices },
    });
    return Number((await client.call('chain_parameters', {})).version) > 6;
  });
}

test('a community of 0.7.0 gets every setting of a new one', async (t) => {
  const community = await startSharing(t);
  await t.test('one click after a preview turns on all switches', { skip: noBrowser }, (inner) =>
    turnOnSwitches(inner, community),
  );
  const listed = await listOthers(community);
  await community.site.call('recovery_newCode', {});
  await community.site.call('rounding_set', { from: '2026-05-01' });
  assert.match(await runListed(community, listed.closedDays), /the next run corrects them/);
  await runListed(community, listed.deliveredShares);
  await runListed(community, listed.rules, '--hours', '1');
  const { others } = await community.site.call('settings_missing', {});
  const approved = others.find(({ name }) => name === 'rules');
  assert.match(String(approved?.steps.map(formatEnglish)), /approved, .* in [1-9]\d* blocks/);
  assert.equal(approved?.input, undefined);
  await reachUpgrade(community);
  await community.stop();
  const config = join(community.dir, 'node.toml');
  const options = readFileSync(config, 'utf8').replace(
    '[console]',
    `$&\n${listed.continuousBackups}`,
  );
  writeFileSync(config, `${listed.maxClockJumpDays}\n${options}`);
  await community.start();
  await runListed(community, listed.countersigning);
  await community.site.call('retention_propose', { centreDays: 400, nodeDays: 45 });
  assert.deepEqual(await listOthers(community), {});
});

test('a market without the parameters of setup gets them by the listed proposals', async (t) => {
  const community = new Community(createTempFolder('settings'), PROGRAM, Date.parse('2026-05-01'));
  t.after(() => community.stop());
  const answers = '--name Test --country AT --market neighbourhood --feed-in 0.08 --retail 0.30';
  await community.start(...answers.split(' '), '--port', '0', '--host', '127.0.0.1');
  assert.deepEqual(await community.site.call('settings_missing', {}), { switches: [], others: [] });

  const change = async (proposal: string, fromDay: string) => {
    await runListed(community, proposal, '--from', fromDay, '--wait');
    await community.advanceTo(Date.parse(fromDay) + 60_000);
    return listOthers(community);
  };
  const old = ['estimate=peak', 'residualSharing=false', 'minPenalty=0', 'bondByBid=false'];
  const propose = 'busbar market propose spot';
  const listed = await change([propose, ...old].join(' --param '), '2026-05-02');
  assert.deepEqual(Object.keys(listed), ['estimate', 'residualSharing', 'minPenalty', 'bondByBid']);
  const all = propose + Object.values(listed).join('').replaceAll(propose, '');
  assert.deepEqual(await change(all, '2026-05-03'), {});
});
