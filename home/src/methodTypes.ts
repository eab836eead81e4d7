// The types of all JSON-RPC methods of the home program.
import type { EvccMethods } from './devices/evcc/methods.js';
import type { KeeperMethods } from '../../client/src/my/my.js';
import type { PhoneMethods } from './phones/methods.js';
import type { ProgramMethods } from '../../client/src/my/programMethods.js';
import type { SetupMethods } from './setup/methods.js';

/** Parameters and results by method, as JSON. Only `busbar home` has phones and a set-up. */
export type MyMethods = PhoneMethods & ProgramMethods & EvccMethods & SetupMethods & KeeperMethods;
