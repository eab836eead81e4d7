// While a community is being restored, its node records the newest block that each home has seen,
// because a sole validator must not sign those heights again unnoticed (consensus 8.4). The restore
// creates the folder, reads it and deletes it; without the folder nothing is recorded.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { HEADER_METHODS } from '../../../rpc/src/client/given.js';
import type { CallContext, Method, Methods } from '../../../rpc/src/server/method.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';

/** Ample for a header, and for a certificate of the largest validator set. */
const MAX_HEX_CHARS = 65_536;
const hex = z
  .string()
  .max(MAX_HEX_CHARS)
  .regex(/^[0-9a-f]*$/);
const signedHeader = z.strictObject({ header: hex, certificate: hex });

export interface SeenHeight {
  readonly height: string;
  /** Unverified. A home sends it to a node that is behind; those of older releases do not. */
  readonly signed?: z.output<typeof signedHeader>;
}

export const locateSeenHeights = (dataDir: string): string => join(dataDir, 'heights-of-homes');

/** Whether a restore is asking homes and peers for later blocks. */
export const isCollectingEvidence = (dataDir: string): boolean =>
  existsSync(locateSeenHeights(dataDir));

/** By the home's account. */
export function readSeenHeights(dataDir: string): Map<string, SeenHeight> {
  const folder = locateSeenHeights(dataDir);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return new Map(
    names
      .filter((name) => name.endsWith('.json') && !name.startsWith('.'))
      .map((name) => [
        name.slice(0, -'.json'.length),
        JSON.parse(readTextFile(join(folder, name))),
      ]),
  );
}

/** Returns the methods for homes, which record heights if a restore has asked for that. */
export function recordSeenHeights(methods: Methods, dataDir: string): Methods {
  const folder = locateSeenHeights(dataDir);
  if (!isCollectingEvidence(dataDir)) return methods;
  const seen = readSeenHeights(dataDir);
  const update = (
    { session }: CallContext,
    change: (known: SeenHeight | undefined) => SeenHeight | undefined,
  ): void => {
    for (const account of session.accounts ?? []) {
      const changed = change(seen.get(account));
      if (changed === undefined) continue;
      replaceFile(join(folder, `${account}.json`), JSON.stringify(changed));
      seen.set(account, changed);
    }
  };
  const record = (method: Method): Method => ({
    ...method,
    call(context, params) {
      const height = params.fromHeight as bigint;
      const isHigher = (known?: SeenHeight): boolean => height > BigInt(known?.height ?? -1);
      update(context, (known) => (isHigher(known) ? { height: String(height) } : undefined));
      return method.call(context, params);
    },
  });
  const recording = Object.entries(methods).filter(([name]) => HEADER_METHODS.includes(name));
  return {
    ...methods,
    ...Object.fromEntries(recording.map(([name, method]) => [name, record(method)])),
    showHeader: {
      scope: 'read',
      params: signedHeader,
      call(context, params) {
        const signed = params as z.output<typeof signedHeader>;
        update(context, (known) => (known && !known.signed ? { ...known, signed } : undefined));
        return {};
      },
    },
  };
}
