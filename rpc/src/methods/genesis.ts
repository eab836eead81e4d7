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
    summary: 'Returns the genesis file as text, in parts.',
    params: z.strictObject({ from: count('offset of the first character').optional() }),
    result: z.object({
      text: text('the text from that offset'),
      total: count('length of the whole file in characters'),
    }),
    run(view, { from = 0 }) {
      const whole = view.genesisText?.();
      if (whole === undefined)
        throw new ProtocolError('NOT_FOUND', 'this node does not have its genesis file available');
      return { text: whole.slice(from, from + PART), total: whole.length };
    },
  }),
};
