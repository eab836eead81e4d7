// Runs the checks beside the page: opening a bill's commitments takes seconds.
import { assets } from './assetFiles.js';
import { checkFile } from './check.js';
import type { Task } from './results.js';

export type ToWorker = Task | { readonly assets: Readonly<Record<string, string>> };

addEventListener('message', async ({ data }: MessageEvent<ToWorker>) => {
  if ('file' in data) postMessage(await checkFile(data));
  else for (const [name, text] of Object.entries(data.assets)) assets.set(name, text);
});
