// What it costs homes to be killed (kill -9) again and again while they trade by sealed bids:
//   npm run bench -- homeKills [--kills 20] [--rate 30] [--seed N]
import { parseArgs } from 'node:util';
import { killHomes } from '../../home/test/killed.js';

const { values } = parseArgs({
  options: {
    kills: { type: 'string', default: '20' },
    rate: { type: 'string', default: '30' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
});
const say = (text: string): void => console.log(text);
say(`seed ${values.seed}`);
const cost = await killHomes({
  kills: Number(values.kills),
  rate: Number(values.rate),
  seed: Number(values.seed),
  lives: [0.1, 0.7],
  say,
});
say(`${cost.bids} bids, ${cost.traded} traded, ${cost.bondsLost} bonds lost, ${cost.twice} twice`);
process.exitCode = cost.bondsLost + cost.twice === 0 && cost.traded > 0 ? 0 : 1;
