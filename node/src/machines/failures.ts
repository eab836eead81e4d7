// Works out what goes on if one machine fails, from the links that exist now.
import { toHex } from '../../../core/src/bytes.js';
import { quorumOf } from '../../../core/src/validators.js';
import type { MachineView } from '../../../rpc/src/methods/networkForm.js';

type Surveyed = Omit<MachineView, 'withoutIt'>;

/**
 * Blocks need a quorum of voting validators around one machine, which forwards or relays between
 * those that have no direct link. Relayed links do not count, because their relay may be the one
 * that fails. Homes also need a port on a machine that is linked to that group.
 */
export function judgeFailures(machines: readonly Surveyed[]): readonly MachineView[] {
  const quorum = quorumOf(machines.filter(({ isValidator }) => isValidator).length);
  const byKey = new Map(machines.map((one) => [toHex(one.publicKey), one]));
  const groups = new Map(
    machines.map((hub) => {
      const direct = hub.links.filter(({ isRelayed }) => !isRelayed);
      return [hub, [hub, ...direct.flatMap(({ publicKey }) => byKey.get(toHex(publicKey)) ?? [])]];
    }),
  );
  const canVote = (one: Surveyed): boolean => one.isValidator && one.hold === null;
  const servesHomes = ({ homesPort }: Surveyed): boolean =>
    homesPort !== null && homesPort.reach !== 'unreachable';
  return machines.map((failed) => {
    const isLeft = (one: Surveyed): boolean => one !== failed && one.isOnline;
    const listGroup = (hub: Surveyed) => (groups.get(hub) ?? []).filter(isLeft);
    const hub = machines.find(
      (one) => isLeft(one) && listGroup(one).filter(canVote).length >= quorum,
    );
    const homes =
      hub !== undefined && listGroup(hub).some((one) => listGroup(one).some(servesHomes));
    return { ...failed, withoutIt: { blocks: hub !== undefined, homes } };
  });
}
