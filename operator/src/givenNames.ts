// The names that the operator gave to members and machines, for a command's readable output. They
// are in the member register, which this package cannot read, so `cli` supplies them.

/** By a member's account, or by a machine's label on the chain. */
export type GivenNames = ReadonlyMap<string, string>;

let load: (() => GivenNames) | undefined;
let names: GivenNames | undefined;

/** `read` runs at most once, when the first name is needed. */
export function supplyGivenNames(read: (() => GivenNames) | undefined): void {
  [load, names] = [read, undefined];
}

export function findGivenName(accountOrLabel: string): string | undefined {
  names ??= load?.();
  return names?.get(accountOrLabel) || undefined;
}

/** "bb1... (House A)" or "machine-2 (Shed)". Any other text is returned as it is. */
export function addGivenName(accountOrLabel: string): string {
  const name = findGivenName(accountOrLabel);
  return name === undefined ? accountOrLabel : `${accountOrLabel} (${name})`;
}
