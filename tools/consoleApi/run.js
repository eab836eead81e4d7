// Starts main.ts from its sources, because the compiler needs its output.
import { build } from 'esbuild';

const outfile = 'dist/consoleApi/main.js';

/** The generator only reads the table of routes, so it needs nothing that a route loads later. */
const withoutDynamicImports = {
  name: 'without-dynamic-imports',
  setup: (bundler) =>
    bundler.onResolve({ filter: /\.js$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { external: true } : null,
    ),
};

await build({
  entryPoints: ['tools/consoleApi/main.ts'],
  outfile,
  bundle: true,
  format: 'esm',
  platform: 'node',
  packages: 'external',
  plugins: [withoutDynamicImports],
}).catch(() => process.exit(1));
await import(`../../${outfile}`);
