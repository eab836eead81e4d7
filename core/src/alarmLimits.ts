// The limits of the report in which a home tells the centre of its alarm (joining 1.7).
import { assert } from './assert.js';
import { HOME_MAX_TEXT_BYTES } from './limits.js';

/** Size of the finding that a home program sends with its alarm; a larger one is left out. */
export const HOME_MAX_FINDING_BYTES = 240 << 10;
/** Findings of all homes that a node holds; it keeps further alarms without theirs. */
export const MAX_KEPT_FINDING_BYTES = 16 << 20;
/** Differences that a home program names in its report. */
export const MAX_REPORTED_DIFFERENCES = 10;

assert(HOME_MAX_FINDING_BYTES + (8 << 10) <= HOME_MAX_TEXT_BYTES, 'a home can report its alarm');
