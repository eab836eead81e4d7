// The answers with which a community is founded or restored.
import { z } from 'zod';

const MAX_ERASURES_CHARS = 500_000;

const text = z.string().trim().max(255);

export const foundingAnswers = z.strictObject({
  name: text,
  country: text,
  zone: text,
  market: text,
  price: text.optional(),
  retail: text.optional(),
  feedIn: text.optional(),
  currency: text.optional(),
  language: text.optional(),
  intervalMinutes: z.int().min(1).max(1440).optional(),
  homesHost: text.optional(),
  url: text.optional(),
  backups: text.optional(),
});

export const restoreDecisions = z.strictObject({
  recoveryCode: z.string().max(100).optional(),
  withoutNeighbours: z.boolean().optional(),
  acceptsLoss: z.boolean().optional(),
});
export type RestoreDecisions = z.output<typeof restoreDecisions>;

export const restoreAnswers = z.strictObject({
  /** Without it, the uploaded file is restored. */
  path: z.string().trim().max(1000).optional(),
  isOldMachineOff: z.boolean(),
  /** False: the operator says that no neighbour's machine has ever kept a copy. */
  hadNeighbours: z.boolean().optional(),
  recoveryCode: restoreDecisions.shape.recoveryCode,
  /** The text of the register's newest erasures.txt. */
  erasures: z.string().max(MAX_ERASURES_CHARS).optional(),
});
