// Prints a member's last trades, and verifies the newest by the community's genesis file alone.
//   BUSBAR_URL=http://127.0.0.1:9500 BUSBAR_TOKEN=... node trades.ts genesis.json
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { connectHome } from 'busbar/sdk';

const { BUSBAR_URL: url, BUSBAR_TOKEN: token } = process.env;
const genesis = await readFile(process.argv[2] ?? 'genesis.json');
const home = await connectHome({ url, token });
const { currency } = home;

const trades = await home.getTrades({ count: 5 });
for (const { start, side, kwh, price, amount } of trades)
  console.log(start, `${side} ${kwh} kWh at ${price} ${currency}/kWh: ${amount} ${currency}`);

const [newest] = trades;
if (newest === undefined) console.log('no trade in the last seven days');
else {
  // The list is the node's word. The event is proved, so compare the two.
  const event = await home.verifyEvent({ genesis, place: newest.place });
  assert.equal(event.account, home.account);
  if (event.kind === 'trade') {
    const { market, period, side, energyKwh, price } = event.fields;
    const listed = [newest.market, newest.period, newest.side, newest.kwh, newest.price];
    assert.deepEqual(listed, [market, period, side, energyKwh, price]);
    console.log(`verified in block ${event.height}: ${side} ${energyKwh} kWh at ${price}`);
  } else console.log(`block ${event.height} holds this ${event.kind} event:`, event.fields);
}
