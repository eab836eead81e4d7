// Runs a community's or a neighbour's node behind the launcher.
import { join } from 'node:path';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { addAuditEntry } from '../../../community/src/access/auditLog.js';
import { createSignUpLink, listOperators } from '../../../community/src/access/operators.js';
import { createVotingLink } from '../../../community/src/access/votingLink.js';
import { endAllSessions } from '../../../community/src/console/server/sessions.js';
import type { Register } from '../../../community/src/register/database.js';
import { isRestoreUnfinished } from '../../../community/src/backups/claim.js';
import { repairNodeFiles } from '../../../community/src/backups/nodeFiles.js';
import { runNodes } from '../setup/runNodes.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import type { Caller } from './caller.js';
import { askRole, relay } from './forward.js';
import type { RoleOptions, RunningRole } from './role.js';

async function useRegister(own: RoleOptions, use: (register: Register) => string): Promise<string> {
  const { openOffice } = await import('../../../community/src/office/open.js');
  const config = join(own.folders.community, 'node.toml');
  return openOffice({ config, create: true }, ({ register }) => use(register));
}

/** With `asker`, the name of a browser, it gives a sign-up link although there are operators. */
async function enterConsole(own: RoleOptions, caller: Caller, asker?: string): Promise<string> {
  // The console would refuse the password.
  if (!caller.isProtected) {
    const url = `${own.locate()?.address ?? ''}/start/`;
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.needsTls', { url }));
  }
  return useRegister(own, (register) => {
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
  repairNodeFiles(dir);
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
      return createVotingLink(options.dataDir, '../votes/');
    },
    async signOut() {
      // No session knows its browser, so all end. A new link, which nobody gets, ends the last.
      endAllSessions();
      if (options.console === undefined) createVotingLink(options.dataDir, '');
      else await useRegister(own, (register) => createSignUpLink(register, ''));
    },
    ...(options.console !== undefined && {
      createPasswordLink: (caller, browser) => enterConsole(own, caller, browser),
    }),
    serve: async (exchange) => relay(exchange, await askRole(exchange, requireOrigin())),
    // The node has got the same signal.
    stop: () => exited,
  };
}
