// Runs one route, in the server's thread or in the thread for long work, and turns its result or
// error into data that can pass between threads.
import { dirname } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { fastestBackend } from '../../../../platform/src/crypto/backend.js';
import { explain } from '../../../../messages/src/explanation.js';
import { ExplainedError, explainError } from '../../../../messages/src/explainedError.js';
import { keyFileOf, loadOptions } from '../../../../node/src/config.js';
import { writeTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { findRegisterDir } from '../../office/registerDir.js';
import { formatPublicUrl } from '../../office/open.js';
import { openRegister } from '../../office/openRegister.js';
import type { RpcClient } from '../../../../rpc/src/client/typedClient.js';
import { createActor } from '../../../../operator/src/signing/submit.js';
import { findCodedError } from '../failure.js';
import { Download, FileDownload, type OperatorContext, type Route } from '../route.js';
import type { Office } from '../../register/office.js';
import { ROUTES } from '../routeTable.js';
import { checkConsoleTx } from '../signingPolicy.js';
import type { ConsoleSetup, Failure, JobRequest, Outcome } from './messages.js';
import { openNodeClient } from './nodeClient.js';
import { findUpload } from './uploads.js';

export const findRoute = (name: string): Route | undefined =>
  Object.hasOwn(ROUTES, name) ? (ROUTES as Readonly<Record<string, Route>>)[name] : undefined;

type Connection = Pick<Office, 'client' | 'openCentre'>;

/** Its own connection is the one for members and programs, which the node limits. */
export interface ConsoleOffice extends Office {
  readonly forOperator: Connection;
}

/** The caller closes its register. */
export function openConsoleOffice(setup: ConsoleSetup, now?: () => number): ConsoleOffice {
  const { config, seed } = setup;
  let options = loadOptions(config);
  const signer = fastestBackend().keyPair(seed);
  const connect = (client: RpcClient): Connection => ({
    client,
    openCentre: async () => ({
      ...(await createActor(client, await client.call('chain_parameters', {}), signer)),
      keyFolder: dirname(keyFileOf(options)),
      checkTx: (tx) => checkConsoleTx(client, tx),
    }),
  });
  return {
    config,
    ...connect(openNodeClient(setup, 'guests')),
    forOperator: connect(openNodeClient(setup, 'operator')),
    // An operator may change it at any time, and in another thread.
    get publicUrl(): string {
      try {
        options = loadOptions(config);
      } catch (error) {
        // A mistake in a file that is being edited must not stop the pages.
        if (!(error instanceof ProtocolError)) throw error;
      }
      return formatPublicUrl(options);
    },
    register: openRegister(findRegisterDir({ config }) as string, { create: true, now }),
  };
}

export const createOperatorContext = (
  { forOperator, ...office }: ConsoleOffice,
  { operator, isScript }: Pick<JobRequest, 'operator' | 'isScript'>,
): OperatorContext => ({
  ...office,
  ...(isScript !== true && forOperator),
  operator,
  isScript,
  findUpload: (id) => findUpload(office.register, id),
});

const describeError = (error: ProtocolError): Failure => ({
  kind: 'failure',
  code: error.code,
  message: error.message,
  explanation: explainError(error),
});

export function describeFailure(error: unknown): Failure {
  const coded = findCodedError(error);
  if (coded !== undefined) return describeError(coded);
  const { code } = (error ?? {}) as NodeJS.ErrnoException;
  const bug = describeError(new ExplainedError('OWN_FAULT', explain('errors.console.bug')));
  const { name = 'Error', stack = '' } = error instanceof Error ? error : {};
  // The first line of a stack can quote personal data.
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line));
  return { ...bug, stack: [code === undefined ? name : `${name} ${code}`, ...frames].join('\n') };
}

/** Never throws. */
export async function perform(work: () => unknown): Promise<Outcome> {
  try {
    const result = await work();
    if (result instanceof FileDownload) return { kind: 'stream', ...result };
    if (!(result instanceof Download)) return { kind: 'json', text: writeTaggedJson(result) };
    return { kind: 'file', name: result.name, type: result.type, bytes: result.bytes };
  } catch (error) {
    return describeFailure(error);
  }
}
