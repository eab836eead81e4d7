// The steps of docs/operators/eda.md in a browser, against a mock grid operator.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { startTestConsole } from '../../community/test/console.js';
import { startEda } from '../../community/test/edaMailbox.js';
import { namePoint } from '../../community/test/mockGrid.js';
import { noBrowser, openBrowser } from '../browser.js';
import { DOVECOT_SKIP } from '../support/dovecot.js';
import { ConsolePage } from './consolePage.js';
import { findBarriers } from './everyView.js';

type Eda = Awaited<ReturnType<typeof startEda>>;

/** Its prefix is that of a smaller grid operator. */
const other = namePoint(2).replace('9999', '9990');

/** The community ID is wrong. */
async function fillSetUp(ui: ConsolePage, form: Eda['form']): Promise<void> {
  await ui.page.getByText('Ports, domain and certificate').click();
  await ui.fill({
    'Market partner ID': form.partnerId,
    'Community ID': 'AT123',
    'Grid operator’s ID': 'at009999',
    'Server for incoming': form.imapHost,
    'Server for outgoing': form.smtpHost,
    'User of the mailbox': form.user,
    'Password of the mailbox': form.password,
    'IMAP port': `${form.imapPort}`,
    'SMTP port': `${form.smtpPort}`,
    Domain: form.domain,
  });
  await ui.page.fill('[name=certificate]', form.certificate);
}

async function requestDistantEnd(ui: ConsolePage, day: string): Promise<void> {
  await ui.press(`Request…: ${other}`);
  await ui.findDialog().locator('[name=kind]').selectOption('end');
  await ui.submit('Send the request', { 'Last day': day });
  await ui.see(/It will be sent on/);
}

async function listStranger(
  ui: ConsolePage,
  grid: Eda['grid'],
  exchange: () => Promise<void>,
): Promise<void> {
  grid.admit(namePoint(3), { direction: 'generation', first: grid.today - 9, percent: 100 });
  grid.withoutDirection.add(namePoint(3));
  await exchange();
  await ui.see(/does not say whether .* consumes or generates/);
  assert.equal(await ui.page.getByRole('button', { name: /^Take over/ }).count(), 0);
}

test('a treasurer sets EDA up, takes a point over and registers one', {
  skip: noBrowser || DOVECOT_SKIP,
}, async (t) => {
  const [site, browser, eda] = await Promise.all([startTestConsole(), openBrowser(), startEda()]);
  t.after(() => Promise.all([browser.close(), site.stop(), eda.stop()]));
  const [{ grid, form }, ui] = [eda, new ConsolePage(() => site.log)];
  const { checkFit, fill, goTo, press, see, submit } = ui;
  async function exchange(): Promise<void> {
    await eda.answer();
    await site.call('jobs_run', { name: 'source 1' });
    await ui.page.reload();
  }
  grid.prefixes.push('AT009990');
  grid.hints.set(other, [182]);
  grid.admit(namePoint(1), { direction: 'generation', first: grid.today - 9, percent: 100 });
  ui.page = await ui.open(browser, `${site.url}console/`);
  await ui.signIn();
  await goTo('Meter data', 'Grid operator');
  await see(
    /No real grid operator has exchanged these messages with Busbar yet.*back to its portal/,
  );
  await press('Set up');
  await fillSetUp(ui, form);
  await press('Save and request the list');
  await see(/community ID has 33 letters and digits/);
  await submit('Save and request the list', { 'Community ID': form.communityId });
  await see('Sent, and waiting for the answer.');
  await exchange();
  await press(`Take over: ${namePoint(1)}`);
  await submit('Take over', { 'Member for the days': 'new', Name: 'Roof' });
  await see(/^Active from/);

  await goTo('Members');
  await press('Add a member');
  await fill({ Name: 'Newcomer' }, ui.page.locator('.member-form > .fields'));
  await ui.page.fill('[name="0.id"]', other);
  await submit('Save');
  await see(/begins with AT009990, which is none of your grid operators/);
  await press(`Register the point: ${other}`);
  await submit('Send the request', {
    'Participation factor': '80',
    'Grid operator’s ID': 'AT009999',
  });
  await exchange();
  await see('waiting for consent');
  await see(/meter cannot be read remotely yet/);
  await checkFit('a point that waits for consent');
  const console_ = ui.page;
  ui.page = await ui.open(browser, (await site.call('members_issueLink', { id: 2 })).url);
  await see(new RegExp(`${other} can take part once you consent`));
  await checkFit('the request for a consent');
  ui.page = console_;

  grid.consent(other);
  await exchange();
  await see(/Consumption.*80%/);
  await goTo('Meter data', 'Grid operator');
  await see(/^Registration from .* with 80 %/);
  await requestDistantEnd(ui, formatDay(grid.today + 90));
  await site.call('eda_requestList', {});
  await listStranger(ui, grid, exchange);
  await checkFit('the grid operator');
  await findBarriers(ui.page, 'the grid operator');
  await press('Go back to the portal');
  await submit('Go back to the portal');
  await see(/^With a mailbox from EDA/);
  assert.doesNotMatch(site.log, /"level":"error"|AT009999/);
});
