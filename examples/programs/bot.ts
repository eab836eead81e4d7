// Needs an auction. Bids for the energy that the home expects to draw, at the price of its last
// purchase: never above what that energy would cost without a bid, nor below the sharing price.
// While sharing covers nearly all of the need, it offers only the sharing price.
//   BUSBAR_URL=http://127.0.0.1:9500 BUSBAR_TOKEN=... node bot.ts
import { compareAmounts, connectHome, hasCode } from 'busbar/sdk';

const { BUSBAR_URL: url, BUSBAR_TOKEN: token } = process.env;
const home = await connectHome({ url, token });
console.log('started for', home.account);

let paid = '';
for await (const { start, deadline, retail, forecast, pool } of home.watchPeriods()) {
  const kwh = forecast?.importKwh ?? '0';
  if (deadline && kwh === '0') continue;
  if (pool && pool.buyShare > 0.8) paid = pool.price;
  const limit = pool?.buyPrice ?? retail;
  const [, price = limit] = [pool?.price ?? '0', paid || limit, limit].sort(compareAmounts);
  try {
    const order = await home.placeOrder({ side: 'buy', kwh, price, start });
    console.log(start, `bid ${kwh} kWh at ${price}`);
    const { outcome, state, filledKwh, filledPrice, gain = '?' } = await order.result();
    paid = filledPrice ?? '';
    console.log(start, outcome ?? state, `${filledKwh} kWh at ${paid || '-'}, gain ${gain}`);
  } catch (error) {
    if (hasCode(error, 'WRONG_MECHANISM', 'RPC_TOKEN')) throw error;
    console.log(start, String(error));
    paid = '';
  }
}
