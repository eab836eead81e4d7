// `busbar recovery-code`: makes or removes the code, or shows who holds a copy of the register.
import { openOffice } from '../../../community/src/office/open.js';
import { formatUtcTime } from '../../../community/src/recovery/code.js';
import { endRecoveryCode, renewRecoveryCode } from '../../../community/src/recovery/encryption.js';
import { type Holder, readRecoveryStatus } from '../../../community/src/recovery/status.js';
import { printJson, printLine } from '../../../platform/src/print.js';

export interface CodeOptions {
  readonly dir?: string;
  readonly new?: boolean;
  readonly off?: boolean;
  readonly json?: boolean;
}

const STATES: Readonly<Record<Holder['state'], string>> = {
  current: 'up to date',
  older: 'an older copy',
  none: 'no copy',
  noRoom: 'no room on its disk',
  declined: 'declines',
};

const FAILURES = {
  noRoom: "free some space on this machine's disk",
  tooLarge: 'the register is too large; shorten its retention with busbar members retention',
  other: "see the node's log",
} as const;

export const describeNewCode = (code: string): string[] => [
  'Write down this recovery code, and keep it away from this machine. It is shown only now:',
  `  ${code}`,
  "Neighbours' machines keep an encrypted copy of the member register, which only it opens.",
  "Backups outside Busbar's folder are encrypted under it too.",
];

function describeHolder({ name, state, madeMs, hasErased, formerCopies }: Holder): string {
  const notes = [
    STATES[state],
    ...(madeMs === undefined ? [] : [`made ${formatUtcTime(madeMs)}`]),
    ...(hasErased ? ['still with an erased member'] : []),
    ...(formerCopies > 0 ? ['also a copy from before a restore, for busbar recover'] : []),
  ];
  return `  ${name}: ${notes.join('; ')}`;
}

export const runRecoveryCode = (options: CodeOptions): Promise<void> =>
  openOffice({ dir: options.dir }, async (office) => {
    const print = (json: object, lines: readonly string[]): void => {
      if (options.json === true) printJson(json);
      else for (const line of lines) printLine(line);
    };
    if (options.new === true) {
      const recoveryCode = renewRecoveryCode(office);
      const advice = 'Keep any earlier code until busbar recovery-code shows all as up to date.';
      return print({ recoveryCode }, [...describeNewCode(recoveryCode), advice]);
    }
    if (options.off === true) {
      endRecoveryCode(office);
      return print({ isOff: true }, ['Each neighbour deletes its copy when it is next connected.']);
    }
    const status = await readRecoveryStatus(office);
    const { codeMadeMs, failure, holders } = status;
    print(status, [
      codeMadeMs === undefined
        ? 'There is no recovery code, so neighbours get no copy. To make one, add --new.'
        : `The recovery code was made on ${formatUtcTime(codeMadeMs)}. If it is lost, add --new.`,
      ...(failure === undefined ? [] : [`The copy cannot be updated: ${FAILURES[failure]}.`]),
      ...holders.map(describeHolder),
      ...(holders.length > 0 ? [] : ['No neighbour has joined: invite one under Machines.']),
    ]);
  });
