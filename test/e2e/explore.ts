// From a home's own trade into the explorer, with each figure compared with the node's blocks.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { findBarriers } from './everyView.js';
import { run } from './household.js';

const readText = async (part: Locator): Promise<string> =>
  (await part.innerText()).replace(/\s+/g, ' ');

/** The first trade of the chain, which is settled by now, and the bid of its buyer. */
export async function findFirstTrade(client: RpcClient) {
  const { money } = await client.call('chain_parameters', {});
  const format = (units: unknown, decimals: number, shown: number): string =>
    (Number(units) / 10 ** decimals).toFixed(shown);
  const formatTerms = ({ energyWh, price }: Readonly<Record<string, unknown>>) => ({
    kWh: `${format(energyWh, 3, 3)} kWh`,
    price: `€${format(price, Number(money.priceDecimals), 3)}`,
    exactPrice: Number(price) / 10 ** Number(money.priceDecimals),
  });
  const nameHome = async (account: unknown): Promise<string> =>
    (await client.call('account_get', { account: String(account) })).nickname;
  const sent = [];
  for (let height = 1; ; height++) {
    const block = await client.call('chain_block', { height: String(height) });
    sent.push(...block.transactions);
    const lines = block.receipts.flatMap((one) => one.lines);
    const line = lines.find(({ kind, fields }) => kind === 'trade' && fields.side === 'buy');
    if (line === undefined) continue;
    const { period, counterparty } = line.fields;
    const bid = sent.find(
      (tx) => tx.kind === 'revealBid' && tx.sender === line.account && tx.body.period === period,
    );
    return {
      height: String(height),
      period: String(period),
      buyer: await nameHome(line.account),
      seller: await nameHome(counterparty),
      trade: formatTerms(line.fields),
      bid: formatTerms(bid?.body ?? assert.fail('the buyer has bid')),
      signers: block.commitCertificate?.signatures.length,
    };
  }
}

type Trade = Awaited<ReturnType<typeof findFirstTrade>>;

/** `page` speaks for the buyer. */
export async function followTrade(page: Page, found: Trade): Promise<void> {
  const { height, period, buyer, seller, trade, bid, signers } = found;
  await page.goto(new URL(`/#/trade/spot/${period}`, page.url()).href);
  for (const name of ['Bid sealed', 'Bid revealed']) {
    const step = page.getByRole('listitem').filter({ hasText: name });
    await step.getByText(`Bid for ${bid.kWh} at ${bid.price}`).waitFor();
  }
  await page.getByRole('link', { name: `Block ${height}`, exact: true }).click();
  const draw = page.getByRole('region', { name: 'Who checked this block' });
  await draw.waitFor();
  assert.equal(await draw.locator('td:last-child', { hasText: 'Yes' }).count(), signers);
  await page.getByRole('link', { name: 'Market cleared' }).click();
  await page.getByRole('img', { name: /^Households offered/ }).waitFor();
  const row = page.getByRole('row', { name: `${seller} ${buyer} ${trade.kWh} ${trade.price}` });
  await row.getByRole('link', { name: 'Follow' }).click();
  await page.getByRole('heading', { name: `${seller} → ${buyer}` }).waitFor();
  const trail = await readText(page.locator('.steps'));
  const story = [
    `${buyer} buys ${bid.kWh} · ${bid.price}`,
    `${trade.kWh} × ${trade.price}`,
    'Paid',
  ];
  assert.match(trail, new RegExp(story.join('.*')));
  await findBarriers(page, 'trail');
  await page.getByRole('link', { name: 'Operate' }).click();
  const newest = page.getByRole('listitem').getByRole('link', { name: /^\d+$/ }).first();
  const name = `Block ${await newest.innerText()}`;
  await newest.click();
  await page.getByRole('heading', { name, exact: true }).waitFor();
}

export async function checkBlockCommand(dir: string, found: Trade): Promise<void> {
  const { height, buyer, seller, trade, bid, signers } = found;
  const { out } = await run(dir, 'block', height, '--dir', dir);
  const formatCells = ({ kWh, exactPrice }: typeof trade): string =>
    `${Number.parseFloat(kWh)} +${exactPrice}`;
  assert.equal(out.match(/ % +(yes|no) +yes$/gm)?.length, signers, out);
  assert.match(out, new RegExp(`^ +buy +[\\d.]+ +${bid.exactPrice}$`, 'm'));
  assert.match(out, new RegExp(`^ +${seller} +${buyer} +${formatCells(trade)} `, 'm'));
}
