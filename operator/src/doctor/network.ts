// Which single failures the present network survives, and what to change. `busbar doctor` and the
// console both say it in these words.
import { MIN_TOLERANT_SET } from '../../../core/src/validators.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';

export type SurveyedMachine = ResultOf<'node_network'>['machines'][number];
type Machines = readonly SurveyedMachine[];
type Port = SurveyedMachine['peerPort'];

export interface NetworkVerdict {
  readonly survivesAny: boolean;
  readonly summary: Explanation;
  /** Too few validators. The node's diagnosis names those that are missing. */
  readonly validatorAdvice: readonly Explanation[];
  /** Addresses, ports and programs. */
  readonly linkAdvice: readonly Explanation[];
}

const joinNames = (machines: Machines): string => machines.map(({ name }) => name).join(', ');
const isUsable = (port: Port): boolean => port !== null && port.reach !== 'unreachable';

const adviseOnValidators = (machines: Machines): readonly Explanation[] =>
  machines.filter(({ isValidator }) => isValidator).length < MIN_TOLERANT_SET
    ? [explain('errors.network.fewValidators')]
    : [];

function adviseOnPorts({ name, peerPort, homesPort }: SurveyedMachine): readonly Explanation[] {
  return [peerPort, homesPort].flatMap((one) => {
    if (one?.reach !== 'unreachable') return [];
    const [, , host = '', , port = ''] = one.address.split('/');
    return [explain('errors.network.unreachable', { name, host, port })];
  });
}

function adviseOnLinks(machines: Machines, survivesAny: boolean): readonly Explanation[] {
  const online = machines.filter(({ isOnline }) => isOnline);
  const closed = online.filter(({ peerPort, homesPort }) => !peerPort || !homesPort);
  const isScarce =
    online.filter(({ peerPort }) => isUsable(peerPort)).length < 2 ||
    online.filter(({ homesPort }) => isUsable(homesPort)).length === 1;
  // A validator that is off may be the machine that accepts the others.
  const isComplete = machines.every(
    ({ isOnline, isValidator, isCentre }) => isOnline || !(isValidator || isCentre),
  );
  const needsAddress =
    isComplete && !survivesAny && isScarce && online.length > 1 && closed.length > 0;
  return [
    ...online.flatMap(adviseOnPorts),
    ...(needsAddress ? [explain('errors.network.needsAddress', { names: joinNames(closed) })] : []),
  ];
}

export function judgeNetwork(machines: Machines): NetworkVerdict {
  const hasHomes = machines.some(({ homesPort }) => homesPort !== null);
  const online = machines.filter(({ isOnline }) => isOnline);
  const forBlocks = online.filter(({ withoutIt }) => !withoutIt.blocks);
  const forHomes = online.filter(
    ({ withoutIt }) => hasHomes && withoutIt.blocks && !withoutIt.homes,
  );
  const survivesAny = forBlocks.length + forHomes.length === 0;
  const summary = survivesAny
    ? explain('errors.network.survives')
    : forBlocks.length > 0
      ? explain('errors.network.stopsBlocks', { names: joinNames(forBlocks) })
      : explain('errors.network.stopsHomes', { names: joinNames(forHomes) });
  const linkAdvice = adviseOnLinks(machines, survivesAny);
  return { survivesAny, summary, validatorAdvice: adviseOnValidators(machines), linkAdvice };
}
