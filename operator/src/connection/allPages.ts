// Lists that a node gives in pages, whole.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';

export type Account = ResultOf<'account_list'>['accounts'][number];

/** As the operator knows a home; else as its neighbours do; else empty. */
export const nameOfHome = ({ organisation, nickname }: Account): string => organisation || nickname;

/** All pages of an answer. */
export async function pagesOf<T extends { readonly cursor?: string | undefined }>(
  ask: (more: { cursor?: string }) => Promise<T>,
): Promise<readonly T[]> {
  const pages = [await ask({})];
  for (let cursor = pages[0]?.cursor; cursor !== undefined; cursor = pages.at(-1)?.cursor)
    pages.push(await ask({ cursor }));
  return pages;
}

export async function accountsOf(client: Pick<RpcClient, 'call'>): Promise<readonly Account[]> {
  const pages = await pagesOf((more) => client.call('account_list', more));
  return pages.flatMap(({ accounts }) => accounts);
}
