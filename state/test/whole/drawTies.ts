// Draws the transactions of ties.
import type { TIE_BODIES } from '../../../core/src/ties.js';
import type { Generators } from './scene.js';

const NONE = { rate: 0, draw: () => [] };

export const TIE_GENERATORS: Generators<keyof typeof TIE_BODIES> = {
  ...{ tie: NONE, closeTie: NONE, writeOffTie: NONE, tieHeader: NONE, tieOffer: NONE },
  ...{ tieLock: NONE, tieAccept: NONE, tieCommit: NONE, tieRefund: NONE, tieReceipt: NONE },
};
