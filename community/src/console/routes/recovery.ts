// The recovery code, and the neighbours' copies of the register.
import { z } from 'zod';
import { endRecoveryCode, renewRecoveryCode } from '../../recovery/encryption.js';
import { readRecoveryStatus } from '../../recovery/status.js';
import { defineAction, defineQuery } from '../route.js';

const none = z.strictObject({});

export const recoveryRoutes = {
  recovery_status: defineQuery({
    summary: 'Says which neighbours hold a copy of the register, and how old it is.',
    scope: 'settings',
    params: none,
    run: async (office) => ({
      ...(await readRecoveryStatus(office)),
      nowMs: office.register.now(),
    }),
  }),
  recovery_newCode: defineAction({
    summary: 'Makes a new recovery code.',
    scope: 'page',
    params: none,
    describe: () => '',
    needsPassword: true,
    run: (office) => ({ code: renewRecoveryCode(office) }),
  }),
  recovery_turnOff: defineAction({
    summary: "Removes the recovery code, which ends the neighbours' copies.",
    scope: 'page',
    params: none,
    describe: () => '',
    needsPassword: true,
    run: endRecoveryCode,
  }),
};
