// The door of a home for phones: encrypted, for the home's own network, and shut to whoever has no
// token of a phone. It tells others that a home is here, and nothing of whose it is.
import type { RequestListener } from 'node:http';
import { createServer, type Server } from 'node:https';
import { isIP, Socket } from 'node:net';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { calledName, refuseOrigin } from '../../../rpc/src/server/guard.js';
import type { MemoryQuota } from '../../../rpc/src/server/memoryQuota.js';
import {
  type Answer,
  type Answered,
  type Door,
  limited,
  listenerOf,
  PATIENCE,
  refusal,
} from '../serve/listener.js';
import { isNear } from './address.js';
import type { Identity } from './certificate.js';

/** Where a phone trades its code for a token. */
const PAIR = '/pair';

const pairForm = z.strictObject({ code: z.string().max(64), name: z.string().max(1000) });
export type PairRequest = z.output<typeof pairForm>;

export interface PhoneDoorOptions {
  /** By which this computer is called in the network at home. */
  readonly name: string | undefined;
  readonly isKnown: (token: string) => boolean;
  readonly selectQuota: (token: string) => MemoryQuota;
  /** Throws PHONE_CODE, RPC_LIMIT. */
  readonly pair: (pair: PairRequest) => object;
  /** Of the home. */
  readonly answer: Answer;
}

function paired({ pair }: PhoneDoorOptions, text: string): Answered {
  try {
    const form = pairForm.safeParse(JSON.parse(text));
    if (form.success) return { status: 200, text: JSON.stringify({ result: pair(form.data) }) };
  } catch (error) {
    if (error instanceof ProtocolError) return refusal(403, error.code, error.message);
    if (!(error instanceof SyntaxError)) throw error;
  }
  return refusal(400, 'USAGE', 'expected {"code": "...", "name": "..."}');
}

/** The host of a Host header, where it is an address: no foreign name leads there. */
function addressIn(host: string): string | undefined {
  const url = `http://${host}`;
  const name = URL.canParse(url) ? new URL(url).hostname : '';
  return isIP(name.replace(/^\[|\]$/g, '')) === 0 ? undefined : name;
}

function doorOf(options: PhoneDoorOptions): Door {
  const { name, isKnown, selectQuota, answer } = options;
  return {
    selectQuota,
    refuse(headers) {
      const address = addressIn(headers.host ?? '');
      const hosts = [name && calledName(name), address].filter((one) => one !== undefined);
      return refuseOrigin(headers, { hosts, origins: [] }) === undefined
        ? undefined
        : refusal(403, 'RPC_TOKEN', 'open the page at the address that the home shows');
    },
    refuseToken: (token, path) =>
      path === PAIR || isKnown(token)
        ? undefined
        : refusal(
            401,
            'PHONE_UNKNOWN',
            'this phone is not paired with the home: pair it with a code from busbar home phone',
          ),
    async answer(asked) {
      if (asked.path === PAIR) return paired(options, asked.text);
      // What a meter posts and commands say is for this machine alone.
      if (asked.path !== '/')
        return refusal(404, 'NOT_FOUND', 'phones must send their requests to /');
      return answer({ ...asked, isPhone: true });
    },
  };
}

/** Silent connections keep others out only as long. */
const HANDSHAKE_MS = 10_000;

/** For a server that has checked the host and the origin itself. */
export const createPhoneListener = (options: PhoneDoorOptions): RequestListener =>
  listenerOf({ ...doorOf(options), refuse: () => undefined });

export function phoneServer(options: PhoneDoorOptions, identity: Identity): Server {
  const server = createServer(
    { ...PATIENCE, handshakeTimeout: HANDSHAKE_MS, ...identity },
    listenerOf(doorOf(options)),
  );
  server.on('connection', (socket) => {
    if (!(socket instanceof Socket && isNear(socket.remoteAddress ?? ''))) socket.destroy();
  });
  return limited(server);
}
