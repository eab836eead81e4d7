// A strategy: sell for three quarters of the way from feed-in to retail, and buy up to retail.
// A home runs the same file as strategy.mjs in its folder.
export default ({ guess, feedIn, retail }) =>
  guess.likely > 0
    ? { side: 'sell', energyWh: guess.likely, price: feedIn + 0.75 * (retail - feedIn) }
    : { side: 'buy', energyWh: -guess.likely, price: retail };
