// chain_genesis: the genesis file, for homes that join. They check it by its hash, the chain id.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { count, text } from './forms.js';
import { method } from './method.js';

/** Characters of one answer. */
const PART = 1_000_000;

export const genesisMethods = {
  chain_genesis: method({
    scope: 'read',
    household: true,
    forHomes: 'same',
    summary: 'The genesis file as text, in parts.',
    params: z.strictObject({ from: count('place of the first character').optional() }),
    result: z.object({
      text: text('from there on'),
      total: count('characters of the whole file'),
    }),
    run(view, { from = 0 }) {
      const whole = view.genesisText?.();
      if (whole === undefined)
        throw new ProtocolError('NOT_FOUND', 'this node has no genesis file at hand');
      return { text: whole.slice(from, from + PART), total: whole.length };
    },
  }),
};
