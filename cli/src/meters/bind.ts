// `busbar meter bind`, which `busbar admit --role meter` runs too.
import * as changes from '../../../community/src/members/meterChanges.js';
import { openCentre, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { resolveAccount } from '../accounts/resolve.js';
import { submitAndPrint } from '../printing/submit.js';

export async function openMeterWork(
  whose: string,
  options: SubmitOptions,
): Promise<changes.MeterWork> {
  const actor = await openCentre(options);
  return { actor, participant: await resolveAccount(whose, options), send: submitAndPrint };
}

export const bindMeter = async (whose: string, options: changes.BindOptions): Promise<void> =>
  changes.bindMeter(await openMeterWork(whose, options), options);
