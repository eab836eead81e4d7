// The names by which commands take a machine: the operator's name for it, its label on the chain,
// or its account. Only the centre's register knows the first kind.
import type { Machine } from '../../../community/src/neighbours/machines.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { readMachineNames } from '../accounts/registerNames.js';

export type NamedMachine = Pick<Machine, 'account' | 'label' | 'name'>;

export const joinNames = (machines: readonly NamedMachine[]): string =>
  machines.map(({ name }) => name).join(', ');

const KINDS = {
  'full node': 'NOT_FOUND',
  machine: 'NOT_FOUND',
  validator: 'NO_VALIDATOR',
} as const satisfies Record<string, ErrorCode>;

/** Throws NOT_FOUND or NO_VALIDATOR, and USAGE for a name that several full nodes have. */
export function findNamed<Named extends NamedMachine>(
  candidates: readonly Named[],
  text: string,
  kind: keyof typeof KINDS,
): Named {
  const [found, ...others] = candidates.filter(({ name, label, account }) =>
    [name, label, account].includes(text),
  );
  if (found === undefined)
    throw new ProtocolError(
      KINDS[kind],
      `no ${kind} is called ${text}; the ${kind}s are: ${joinNames(candidates) || 'none'}`,
    );
  if (others.length === 0) return found;
  const unique = [found, ...others].map(({ label, account }) => (label === text ? account : label));
  throw new ProtocolError(
    kind === 'validator' ? KINDS[kind] : 'USAGE',
    `several machines are called ${text}: name one of ${unique.join(', ')}`,
  );
}

function loadDescriber(options: NodeOptions) {
  const names = readMachineNames(options);
  return (account: string, label: string): NamedMachine => ({
    account,
    label,
    name: names.get(label) || label,
  });
}

/** Works on any machine, with or without a register. It needs only the scope `read`. */
export async function listNamedValidators(
  client: RpcClient,
  options: NodeOptions,
): Promise<NamedMachine[]> {
  const describe = loadDescriber(options);
  const { validators } = await client.call('chain_validators', {});
  return validators.map(({ id, name }) => describe(id, name));
}

export async function listNamedMachines(client: RpcClient, options: NodeOptions) {
  const describe = loadDescriber(options);
  const validators = await listNamedValidators(client, options);
  const others = (await accountsOf(client))
    .filter(({ role, status }) => (role === 'full' || role === 'centre') && status === 'active')
    .filter(({ account }) => !validators.some((one) => one.account === account));
  return {
    validators,
    others: others.map(({ account, organisation }) => describe(account, organisation || account)),
  };
}
