// The markets of the five published designs (docs/spec/papers.md). The defaults of the genesis
// format are the papers' rules, so such a market gets no founding settings.
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketJson } from './genesisMarket.js';

export type PaperMarket = Pick<MarketJson, 'mechanism' | 'modules'>;

const PAPER_MARKETS: ReadonlyMap<string, PaperMarket> = new Map<string, PaperMarket>([
  ['000', { mechanism: 'call' }],
  ['001', { mechanism: 'two-round', modules: { credit: false, penalty: false } }],
  ['002', { mechanism: 'reputation' }],
  ['003', { mechanism: 'neighbourhood' }],
  ['004', { mechanism: 'bilateral' }],
]);

/** `id` may lack its leading zeros. Throws USAGE. */
export function findPaperMarket(id: string): PaperMarket {
  const market = id === '' ? undefined : PAPER_MARKETS.get(id.padStart(3, '0'));
  if (market !== undefined) return market;
  const known = [...PAPER_MARKETS.keys()].join(', ');
  throw new ProtocolError('USAGE', `--paper: expected one of ${known}`);
}
