// Generates what follows from the console's routes. tools/build/consoleApi.ts runs it.
import { writeFileSync } from 'node:fs';
import { describeMethods } from '../../community/src/console/discover.js';
import { deriveResultSchemas, printSdkTypes } from './consoleSources.js';

const schemas = deriveResultSchemas();
writeFileSync('dist/consoleApi/resultSchemas.json', JSON.stringify(schemas));
writeFileSync('dist/consoleApi/sdkTypes.txt', printSdkTypes(describeMethods(schemas)));
