// The test runner loads this before a file with properties, so that they use its seed too.
import fc from 'fast-check';
import { SEED } from './seed.js';

fc.configureGlobal({ seed: SEED });
