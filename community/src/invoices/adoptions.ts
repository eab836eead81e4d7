// Runs that the register took over from the chain without their documents
// (docs/operators/sharing.md).
import { z } from 'zod';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from '../register/database.js';

const adoptionSchema = z.object({
  run: z.number(),
  /**
   * `lost`: the members have its documents, so its days count as billed. `unsent`: they never got
   * them. `abandoned`: it has none. The next close bills the days of the last two as corrections.
   */
  kind: z.enum(['lost', 'unsent', 'abandoned']),
  /** How many invoices and corrections the chain counts. */
  bills: z.number(),
  /** Whether the register knows what each member was billed, from which a correction starts. */
  isCorrectable: z.boolean(),
  /** The ledger has what it billed. Releases up to 0.8.0 posted no such run. */
  isPosted: z.boolean().optional(),
  /** It corrected earlier runs in an unknown way, so those cannot be corrected any more. */
  hasUnknownCorrections: z.boolean(),
});
export type Adoption = Readonly<z.infer<typeof adoptionSchema>>;

const META = defineMeta('adoptedRuns', z.array(adoptionSchema).readonly());

export const listAdoptions = (register: Register): readonly Adoption[] =>
  register.readMeta(META) ?? [];

export const findAdoption = (register: Register, run: number): Adoption | undefined =>
  listAdoptions(register).find((adoption) => adoption.run === run);

/** Inside the caller's transaction. */
export function writeAdoptions(register: Register, adoptions: readonly Adoption[]): void {
  register.writeMeta(META, adoptions);
}

/** A correction of an earlier run could repeat one whose documents are lost. */
export const findFirstCorrectableRun = (register: Register): number =>
  listAdoptions(register).findLast((adoption) => adoption.hasUnknownCorrections)?.run ?? 1;

export function explainAdoption(adoption: Adoption): Explanation[] {
  const { run, kind, bills, isCorrectable, hasUnknownCorrections } = adoption;
  if (kind !== 'lost') return [explain(`errors.adoption.${kind}`, { run })];
  return [
    explain(adoption.isPosted ? 'errors.adoption.posted' : 'errors.adoption.lost', { run, bills }),
    explain(isCorrectable ? 'errors.adoption.correctable' : 'errors.adoption.final', { run }),
    ...(hasUnknownCorrections ? [explain('errors.adoption.unknownCorrections', { run })] : []),
  ];
}
