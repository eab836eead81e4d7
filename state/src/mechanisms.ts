// Mechanisms of the chain by their names.
import type { Mechanism } from '../../core/src/markets.js';
import { bilateral } from './markets/bilateral/steps.js';
import { call } from './markets/call/call.js';
import { continuous } from './markets/openBook/continuous.js';
import type { ChainMechanism } from './markets/mechanism.js';
import { metered } from './markets/metered/metered.js';
import { neighbourhood } from './markets/neighbourhood/neighbourhood.js';
import { reputation } from './markets/reputation/mechanism.js';
import { sharing } from './markets/sharing/sharing.js';
import { twoRound } from './markets/openBook/twoRound.js';
import { uniform } from './markets/openBook/uniform.js';

export const CHAIN: { readonly [M in Mechanism]: ChainMechanism } = {
  call,
  'two-round': twoRound,
  uniform,
  continuous,
  neighbourhood,
  reputation,
  bilateral,
  metered,
  sharing,
};
