// Assertions stay on in production. In the state machine a false one undoes its transaction or step
// (consensus 5b); elsewhere the process stops before it signs or writes (reliability D8).

/** Thrown when the program contradicts itself. */
export class AssertionFailure extends Error {
  override name = 'AssertionFailure';
}

/** Stops the process (by throwing) unless `condition` holds. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message);
}

/** The value, which the caller knows to be there. */
export function present<T>(value: T | undefined | null, message: string): T {
  if (value === undefined || value === null) throw new AssertionFailure(message);
  return value;
}

/** For the default branch of an exhaustive switch. */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable: ${String(value)}`);
}
