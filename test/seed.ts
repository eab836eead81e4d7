// The seed of randomised tests. The test runner fixes it; a file that runs alone draws its own.
export const SEED = Number(process.env.BUSBAR_SEED ?? Date.now() % 1_000_000);
