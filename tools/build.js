// Starts the build (tools/build/main.ts). Nothing is compiled yet, so esbuild translates it in memory.
const { build } = await import('esbuild').catch(() => {
  console.error('Packages are missing: run npm ci first.');
  process.exit(1);
});
const { outputFiles } = await build({
  entryPoints: ['tools/build/main.ts'],
  bundle: true,
  format: 'esm',
  platform: 'node',
  write: false,
  footer: { js: '//# sourceURL=tools/build/main.js' },
});
await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
