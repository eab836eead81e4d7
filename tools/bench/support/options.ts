// Checks the options of a benchmark, and ends it with a message that says what is allowed.

function exitWithUsage(option: string, expected: string, given: string): never {
  console.error(`--${option}: expected ${expected}, not "${given}"`);
  process.exit(2);
}

export function parseCount(option: string, text: string, [min, max]: [number, number]): number {
  const count = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (count >= min && count <= max) return count;
  return exitWithUsage(option, `a whole number from ${min} to ${max}`, text);
}

export function parseChoice<T extends string>(option: string, text: string, all: readonly T[]): T {
  return all.find((one) => one === text) ?? exitWithUsage(option, `one of ${all.join(', ')}`, text);
}
