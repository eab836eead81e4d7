// The way from any figure of a delivery period to its story.
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';

/** In the market that settles the reader's meter; undefined: none does. */
export function storyOf(start: string): string | undefined {
  const market = who.value?.home?.market;
  if (market === undefined || market === null) return undefined;
  return hrefOf('trade', [market.id, String(Number(start) / Number(market.periodMs))]);
}
