// What the verifier remembers in the browser: communities, and the history of verified invoices.
// It keeps no name of a member and no total. Later releases must go on reading this form.
import { z } from 'zod';
import { keep, kept } from '../source/kept.js';
import type { Community } from './results.js';

const checkpoint = z.object({
  seal: z.number(),
  root: z.string(),
  sealedMs: z.number(),
  block: z.string().optional(),
});

const invoice = z.object({
  chainId: z.string(),
  number: z.string(),
  /** The member's number, because several may use one browser. */
  member: z.string(),
  printedMs: z.number(),
  /** The community's. Release 0.9.0 kept neither this nor the prices. */
  iban: z.string().optional(),
  /** Those of a kWh on an invoice for charges, sorted. */
  prices: z.array(z.string()).optional(),
  /** The numbers of the documents that it cancels or replaces. */
  cancels: z.array(z.string()),
  history: z.object({ seal: z.number(), isLegacy: z.boolean(), checkpoints: z.array(checkpoint) }),
});

const MEMORY = z.object({
  /** `isCompared`: the member has said that a neighbour has the same fingerprint. */
  communities: z.array(
    z.object({ chainId: z.string(), name: z.string(), isCompared: z.boolean() }),
  ),
  invoices: z.array(invoice),
});

export type Memory = z.infer<typeof MEMORY>;
export type KnownInvoice = Memory['invoices'][number];

const NAME = 'busbar.verifier';
const nameGenesis = (chainId: string): string => `${NAME}.genesis ${chainId}`;

/** Two documents a month for twenty years take 1.3 MB, and browsers store 5 MB. */
const MAX_INVOICES = 500;

export function readMemory(): Memory {
  try {
    return MEMORY.parse(JSON.parse(kept(NAME) ?? ''));
  } catch {
    return { communities: [], invoices: [] };
  }
}

/** Returns whether it will outlast the page. */
export const writeMemory = ({ communities, invoices }: Memory): boolean =>
  keep(NAME, JSON.stringify({ communities, invoices: invoices.slice(-MAX_INVOICES) }));

/** It is stored apart, so that one that is too large for the browser costs no history. */
export const writeGenesis = ({ chainId, genesis }: Community): boolean =>
  keep(nameGenesis(chainId), genesis);

export const readCommunities = (): Community[] =>
  readMemory().communities.flatMap(({ chainId, name }) => {
    const genesis = kept(nameGenesis(chainId));
    return genesis === null ? [] : [{ chainId, name, genesis }];
  });

export function eraseMemory(): void {
  for (const { chainId } of readMemory().communities) keep(nameGenesis(chainId), null);
  keep(NAME, null);
}
