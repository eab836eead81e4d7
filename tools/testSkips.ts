// The skips that CI accepts. A test may be skipped only for a reason listed here, and only on a
// machine where that reason is known to hold; any other skip is a check that has silently stopped.
import { existsSync } from 'node:fs';
import { createFailure, type Outcome, type Skip, sumOutcomes } from './testOutcome.js';

export interface Machine {
  /** The optional tools that the machine declares it lacks. */
  readonly missingTools: readonly string[];
  readonly hasSharedData: boolean;
  readonly isLinuxRoot: boolean;
}

interface ExpectedSkip {
  /** Matches the reason that the test gives. */
  readonly reason: RegExp;
  readonly isExpectedOn: (machine: Machine) => boolean;
}

const expectWithout = (tool: string, reason: RegExp): ExpectedSkip => ({
  reason,
  isExpectedOn: ({ missingTools }) => missingTools.includes(tool),
});

const EXPECTED_SKIPS: readonly ExpectedSkip[] = [
  expectWithout('chromium', /^no browser/),
  expectWithout('caddy', /^caddy is not installed/),
  expectWithout('nginx', /^nginx is not installed/),
  expectWithout('mosquitto', /^mosquitto is not installed/),
  expectWithout('dovecot', /^dovecot is not installed/),
  expectWithout('vsftpd', /^vsftpd is not installed/),
  expectWithout('prometheus', /^prometheus is not installed/),
  expectWithout('hledger', /^hledger is not installed/),
  expectWithout('exfat', /^exFAT cannot be mounted/),
  expectWithout('runners', /^Vitest and Jest are not installed/),
  expectWithout('systemd', /^systemd-analyze is not installed/),
  expectWithout('roots', /^(Podman|qemu) is not prepared/),
  expectWithout('rust', /native module/),
  expectWithout('python', /^python3 makes no pseudo-terminal|^no Python that makes a virtual/),
  expectWithout('cryptography', /^python3 -c .*cryptography/),
  expectWithout('opendss', /^no OpenDSS/),
  expectWithout('validators', /^set BUSBAR_INVOICE_PYTHON/),
  expectWithout('ipv6', /^this machine has no IPv6/),
  // A container may deny network namespaces even to root.
  expectWithout('namespaces', /^only root on Linux can make machines/),
  { reason: /^only (root|Linux) /, isExpectedOn: ({ isLinuxRoot }) => !isLinuxRoot },
  // Data of third parties is not in the repository, but in a folder `shared` beside it.
  { reason: /\bshared\//, isExpectedOn: ({ hasSharedData }) => !hasSharedData },
];

export const readMachine = (): Machine => ({
  missingTools: (process.env.BUSBAR_MISSING_TOOLS ?? '').split(' '),
  hasSharedData: existsSync('../shared/data'),
  isLinuxRoot: process.platform === 'linux' && process.getuid?.() === 0,
});

/** Returns one failure for each skip that is not expected on this machine. */
export function rejectUnexpectedSkips(skips: readonly Skip[], machine: Machine): Outcome {
  const isExpected = (skip: Skip): boolean =>
    EXPECTED_SKIPS.some((one) => one.reason.test(skip.reason) && one.isExpectedOn(machine));
  const describe = ({ file, name, reason }: Skip): string =>
    `== failed: unexpected skip in ${file}\n﹣ ${name} # ${reason || 'no reason given'}\n` +
    'Provide what the test needs, or see tools/testSkips.ts for the skips that CI accepts.';
  return sumOutcomes(
    skips.filter((skip) => !isExpected(skip)).map((skip) => createFailure(describe(skip))),
  );
}

/** Returns one line for each reason, with the number of tests that it skipped. */
export function summariseSkips(skips: readonly Skip[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const { reason } of skips) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts].map(
    ([reason, count]) => `== ${count} skipped: ${reason || 'no reason given'}`,
  );
}
