// The network of a community's machines, under the names that the operator gave them.
import { judgeNetwork } from '../../../operator/src/doctor/network.js';
import type { Office } from '../register/office.js';
import { listInvited, mapMachineNames } from './invitations.js';

export async function surveyNetwork({ client, register }: Office) {
  const names = new Map(listInvited(register).map(({ label, name }) => [label, name]));
  const compare = new Intl.Collator('en', { numeric: true }).compare;
  const surveyed = [...(await client.call('node_network', {})).machines].sort(
    (a, b) => Number(b.isCentre) - Number(a.isCentre) || compare(a.name, b.name),
  );
  const shown = mapMachineNames(register);
  const machines = surveyed.map((machine) => ({
    ...machine,
    name: names.get(machine.name) || machine.name,
    /** Its label on the chain, with the operator's name for it. */
    title: shown.get(machine.name) ?? machine.name,
  }));
  const titled = machines.map((machine) => ({ ...machine, name: machine.title }));
  const { survivesAny, summary, validatorAdvice, linkAdvice } = judgeNetwork(titled);
  return { machines, survivesAny, summary, advice: [...validatorAdvice, ...linkAdvice] };
}
