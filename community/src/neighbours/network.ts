// The network of a community's machines, with the names that the operator gave them.
import { judgeNetwork } from '../../../operator/src/doctor/network.js';
import type { Office } from '../register/office.js';
import { mapMachineNames } from './invitations.js';

export async function surveyNetwork({ client, register }: Office) {
  const names = mapMachineNames(register);
  const compare = new Intl.Collator('en', { numeric: true }).compare;
  const machines = [...(await client.call('node_network', {})).machines]
    .sort((a, b) => Number(b.isCentre) - Number(a.isCentre) || compare(a.name, b.name))
    .map((machine) => ({ ...machine, name: names.get(machine.name) || machine.name }));
  const { survivesAny, summary, validatorAdvice, linkAdvice } = judgeNetwork(machines);
  return { machines, survivesAny, summary, advice: [...validatorAdvice, ...linkAdvice] };
}
