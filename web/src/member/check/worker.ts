// Runs the check of the books beside the page: opening a bill's commitments takes seconds.
import { call, connection } from '../../console/kit/api.js';
import { checkBooks, type Visit } from './check.js';

export interface Task {
  readonly token: string;
  readonly visit: Visit;
}

addEventListener('message', async ({ data }: MessageEvent<Task>) => {
  connection.token.value = data.token;
  postMessage(await checkBooks(call, data.visit, (report) => postMessage(report)));
});
