// Founds a community from the answers of the first-start page, as `busbar setup` does.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { loadOptions } from '../../../node/src/config.js';
import { backUpIfDue } from '../../../community/src/backups/backUp.js';
import { setBackupFolder } from '../../../community/src/backups/folder.js';
import { checkBackupFolder } from '../../../community/src/backups/folderAccess.js';
import type { Launcher, StepContext } from '../server/steps.js';
import { openOffice } from '../../../community/src/office/open.js';
import { useRegister } from '../../../community/src/office/openRegister.js';
import { createFirstCode } from '../../../community/src/recovery/code.js';
import { requireEncryption } from '../../../community/src/recovery/encryption.js';
import type { Office } from '../../../community/src/register/office.js';
import * as answers from '../setup/answers.js';
import { createCommunity, finishSetUp } from '../setup/create.js';
import { ALL_HOSTS, ALL_IPV4, findOwnHost } from '../../../community/src/neighbours/hosts.js';
import { ANY_PORTS, findFreePorts, USUAL_PORTS } from '../setup/ports.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import type { DraftOf } from './draft.js';
import type { foundingAnswers } from './forms.js';
import type { Job } from './job.js';

/** The name by which the browser has reached this machine, which holds also outside a container. */
export function findUsedHost({ hostName }: StepContext): string | undefined {
  return /^(localhost|127(\.\d+){3}|::1|)$/.test(hostName) ? undefined : hostName;
}

/** The launcher's default stands for all addresses. */
const findListenHost = ({ host }: Launcher): string => (host === ALL_IPV4 ? ALL_HOSTS : host);

export const suggestHost = (context: StepContext): string =>
  findUsedHost(context) ?? findOwnHost(undefined, findListenHost(context));

/** A retired code gives its successor: AN, the Netherlands Antilles, gives CW. */
const updateCountry = (code: string): string => new Intl.Locale(`und-${code}`).region ?? code;

export function listFoundingDefaults(context: StepContext) {
  const describeCountry = (code: string) => ({
    code,
    zones: answers.listZones(code),
    zone: answers.findMachineZone(code) ?? answers.findMainZone(code),
    currency: answers.findCurrency(code),
    language: answers.findLanguage(code),
    intervalMinutes: answers.findIntervalMinutes(code),
  });
  const country = answers.findMachineCountry();
  return {
    countries: [...new Set(answers.listCountries().map(updateCountry))].map(describeCountry),
    country: country && updateCountry(country),
    homesHost: suggestHost(context),
  };
}

function explainInterval(error: unknown): never {
  if (!(error instanceof ProtocolError) || error.data.name !== 'periodMs') throw error;
  throw new ExplainedError(error.code, explain('errors.firstStart.interval'));
}

/** Writes the community's folder, and starts nothing. Throws as `createCommunity`. */
export async function createFolder(
  launcher: Launcher,
  given: z.output<typeof foundingAnswers>,
): Promise<NonNullable<DraftOf<'found'>['review']>> {
  if (given.backups !== undefined) checkBackupFolder(given.backups);
  const [dir, host] = [launcher.folders.community, findListenHost(launcher)];
  const ports = await findFreePorts(launcher.port === 0 ? ANY_PORTS : USUAL_PORTS, host);
  const { config } = await createCommunity({ ...given, dir, host, ports }).catch(explainInterval);
  const options = loadOptions(config);
  const { name, markets, currency } = readOwnGenesis(options);
  const [, , homesHost, , port] = options.homes.address?.split('/') ?? [];
  return {
    name,
    market: answers.parseMarket(given.market),
    currency,
    zone: answers.parseZone(given.zone),
    intervalMinutes: Number(markets[0]?.periodMs) / 60_000,
    prices: { retail: given.retail, feedIn: given.feedIn, price: given.price },
    homesAddress: `${homesHost?.includes(':') ? `[${homesHost}]` : homesHost}:${port}`,
    recoveryCode: (await useRegister(dir, createFirstCode)) ?? null,
    backups: given.backups,
  };
}

/** Throws USAGE and NOT_ALLOWED for a wrong code, and NOT_READY without one. */
export async function moveBackups(dir: string, folder: string, code?: string): Promise<void> {
  const config = join(dir, 'node.toml');
  await useRegister(dir, (register) => requireEncryption({ config, register }, code));
  setBackupFolder(config, folder);
}

/** Starts a founded or restored community, and does what needs its node. It can be repeated. */
export async function startCommunity(
  job: Job,
  inspect?: (office: Office) => Promise<void>,
): Promise<void> {
  await job.startRole();
  const dir = job.launcher.folders.community;
  const passwordFile = join(dir, 'password');
  await openOffice({ dir, ...(existsSync(passwordFile) && { passwordFile }) }, async (office) => {
    await finishSetUp(office);
    await inspect?.(office);
    job.begin('backup');
    await backUpIfDue(office).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      job.note(explain('errors.firstStart.noBackupMade', { why: error.message }));
    });
  });
}
