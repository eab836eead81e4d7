// Stops the import of `busbar/testing` where the globals of Node.js are missing, before a library
// fails with a message that names no cause. tools/bundle.ts loads this file first.
import { ProtocolError } from '../../../core/src/errors.js';

if (typeof TextEncoder === 'undefined')
  throw new ProtocolError(
    'USAGE',
    "busbar/testing cannot run in Jest's jsdom environment, which hides the globals of Node.js: " +
      'begin the test file with /** @jest-environment node */',
  );
