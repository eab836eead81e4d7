// The view Machines: inviting and removing full nodes. Nothing here changes the validators.
import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { explain } from '../../../../messages/src/explanation.js';
import { createIssue } from '../../../../formats/src/files/schemaIssue.js';
import { judgeAddress, testAddress } from '../../neighbours/addressCheck.js';
import { findNodeFault } from '../../neighbours/diagnosis.js';
import { inviteMachine, listOpenInvitations } from '../../neighbours/invitations.js';
import { suggestAddress, withdrawInvitation } from '../../neighbours/invitations.js';
import { listMachines, removeMachine } from '../../neighbours/machines.js';
import { surveyNetwork } from '../../neighbours/network.js';
import { editNodeFile, readIpv6, setIpv6 } from '../../office/nodeFile.js';
import { defineAction, defineQuery } from '../route.js';

const endpoint = {
  host: z.string().trim().min(1).max(100).describe('Where that machine reaches this one.'),
  port: z.int().min(1).max(65_535),
};

export const neighboursRoutes = {
  neighbours_list: defineQuery({
    summary: "Lists the neighbours' machines and their open invitations.",
    scope: 'settings',
    params: z.strictObject({}),
    run: async (office) => ({
      machines: await listMachines(office),
      /** The node's state and its cause; null: it has no fault to show here. */
      diagnosis: await findNodeFault(office),
      invitations: listOpenInvitations(office),
      address: suggestAddress(office),
      ipv6: readIpv6(office.config),
      /** For the command that promotes the machines. */
      dir: resolve(dirname(office.config)),
    }),
  }),
  neighbours_network: defineQuery({
    summary: 'Shows how the machines are connected, and what the loss of each would stop.',
    scope: 'settings',
    params: z.strictObject({}),
    run: surveyNetwork,
  }),
  neighbours_invite: defineAction({
    summary: "Invites a neighbour's machine as a full node.",
    scope: 'settings',
    params: z.strictObject({
      name: z
        .string()
        .trim()
        .min(1)
        .max(64)
        // The name is printed on a terminal before the machine is promoted.
        .refine(
          (name) => !/\p{C}/u.test(name),
          createIssue(explain('errors.neighbours.controlCharacter')),
        ),
      ...endpoint,
    }),
    describe: () => '',
    needsPassword: true,
    run: async (office, machine) => ({
      ...(await inviteMachine(office, machine)),
      warnings: judgeAddress(office.config, { purpose: 'machines', ...machine }),
    }),
  }),
  neighbours_testAddress: defineQuery({
    summary: 'Tests whether this node answers at the address for an invitation.',
    // It connects to a host of the caller's choice, which a reader must not do.
    scope: 'page',
    needsTreasurer: true,
    params: z.strictObject({ purpose: z.enum(['machines', 'homes']), ...endpoint }),
    run: ({ config }, address) => testAddress(config, address),
  }),
  neighbours_setIpv6: defineAction({
    summary: 'Turns IPv6 on or off for the ports of machines and homes, from the next start.',
    scope: 'settings',
    params: z.strictObject({ isOn: z.boolean() }),
    describe: ({ isOn }) => (isOn ? 'on' : 'off'),
    needsPassword: true,
    run({ config }, { isOn }) {
      editNodeFile(config, (file) => setIpv6(file, isOn));
    },
  }),
  neighbours_withdraw: defineAction({
    summary: 'Withdraws the invitation of a machine.',
    scope: 'settings',
    params: z.strictObject({ label: z.string().regex(/^machine-[0-9]{1,9}$/) }),
    describe: ({ label }) => label,
    run: (office, { label }) => withdrawInvitation(office, label),
  }),
  neighbours_remove: defineAction({
    summary: 'Removes a full node from the community.',
    scope: 'settings',
    params: z.strictObject({ account: z.string().regex(/^bb1[0-9a-z]{1,90}$/) }),
    describe: ({ account }) => account,
    needsPassword: true,
    run: (office, { account }) => removeMachine(office, account),
  }),
};
