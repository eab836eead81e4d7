// Runs a community's or a neighbour's node behind the launcher.
import { join } from 'node:path';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { isRestoreUnfinished } from '../../../community/src/backups/claim.js';
import { runNodes } from '../setup/runNodes.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import type { Caller } from './caller.js';
import { askRole, relay } from './forward.js';
import type { RoleOptions, RunningRole } from './role.js';

/** With `asker`, the name of a browser, it gives a sign-up link although there are operators. */
async function enterConsole(own: RoleOptions, caller: Caller, asker?: string): Promise<string> {
  // The console would refuse the password.
  if (!caller.isProtected) {
    const url = `${own.locate()?.address ?? ''}/start/`;
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.needsTls', { url }));
  }
  const [{ openOffice }, { createSignUpLink, listOperators }, { addAuditEntry }] =
    await Promise.all([
      import('../../../community/src/office/open.js'),
      import('../../../community/src/access/operators.js'),
      import('../../../community/src/access/auditLog.js'),
    ]);
  const config = join(own.folders.community, 'node.toml');
  return openOffice({ config, create: true }, ({ register }) => {
    if (asker !== undefined)
      addAuditEntry(register, {
        operator: asker,
        action: 'passwordLink',
        details: '',
        outcome: 'done',
      });
    else if (listOperators(register).length > 0) return '../console/';
    return createSignUpLink(register, '../');
  });
}

/** Resolves once the node's page answers. Throws why the node cannot start. */
export async function startNodeRole(own: RoleOptions): Promise<RunningRole> {
  const dir = own.folders.community;
  if (isRestoreUnfinished(dir))
    throw new ExplainedError('CONFLICT', explain('errors.launcher.restoreUnfinished', { dir }));
  const config = join(dir, 'node.toml');
  const options = loadOptions(config);
  const password = findKeptPassword(keyFileOf(options)) ?? own.password;
  let exited!: Promise<number>;
  const origin = await new Promise<string | undefined>((resolve, reject) => {
    exited = runNodes([config], {
      password,
      page: {
        onReady: resolve,
        onError: (details) =>
          own.onDelay(
            new ExplainedError('CONFIG', explain('errors.launcher.noServer', { details })),
          ),
      },
    });
    exited.then(() => resolve(undefined), reject);
  });
  const requireOrigin = (): string => {
    if (origin !== undefined) return origin;
    throw new ExplainedError('NOT_FOUND', explain('errors.launcher.noPage'));
  };
  return {
    ended: exited.then((exit) => ({ exit })),
    async enter(caller) {
      requireOrigin();
      if (options.console !== undefined) return enterConsole(own, caller);
      const { createVotingLink } = await import('../../../community/src/access/votingLink.js');
      return createVotingLink(options.dataDir, '../votes/');
    },
    ...(options.console !== undefined && {
      createPasswordLink: (caller, browser) => enterConsole(own, caller, browser),
    }),
    serve: async (exchange) => relay(exchange, await askRole(exchange, requireOrigin())),
    // The node has got the same signal.
    stop: () => exited,
  };
}
