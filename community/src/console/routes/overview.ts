// What the console's frame and its first view show.
import { z } from 'zod';
import { findRole } from '../../access/operators.js';
import { chooseKind } from '../../kinds/choose.js';
import { findLocalDay, formatDay } from '../../../../bills/src/sharing/calendar.js';
import { findSuccessor } from '../../neighbours/centreRole.js';
import { findOwnKey } from '../../neighbours/invitations.js';
import { needsEncryption } from '../../recovery/encryption.js';
import { readCommunity } from '../../register/community.js';
import { findEdaSettings } from '../../register/edaTables.js';
import { countMembers } from '../../register/members.js';
import { findSettings } from '../../register/settings.js';
import { listAttention } from '../attention.js';
import { listFailingJobs } from '../background/table.js';
import { defineQuery } from '../route.js';

export const overviewRoutes = {
  session: defineQuery({
    summary: "Returns the community's name, kind, currency, time zone and date.",
    scope: 'read',
    needsNoScope: true,
    isStable: true,
    params: z.strictObject({}),
    async run({ register, client, config, operator, publicUrl, isScript }) {
      const { name, zone } = readCommunity(register);
      const { chainId, money, ...chain } = await client.call('chain_parameters', {});
      return {
        /** Empty for a script. */
        operator: isScript ? '' : operator,
        isReadOnly: findRole(register, operator) === 'auditor',
        publicUrl,
        chainId,
        zone,
        community: name || chain.name,
        currency: money.currency,
        priceDecimals: Number(money.priceDecimals),
        members: countMembers(register),
        today: formatDay(findLocalDay(zone, register.now())),
        /** Whether it bills afterwards from the DSO's files; otherwise members prepay. */
        isSharing: (await chooseKind({ register, client })).isSharing,
        /** The present centre, if the validators have moved this machine's role. */
        movedTo: await findSuccessor(client, findOwnKey(config)),
        /** Whether it can talk to its grid operator over Austria's EDA. */
        offersEda:
          findEdaSettings(register) !== undefined ||
          (findSettings(register) !== undefined && readCommunity(register).country === 'AT'),
        /** Its backups leave its folder unencrypted, so the page asks for the recovery code. */
        needsEncryption: needsEncryption({ config, register }),
        hasTies: (await client.call('tie_list', {})).ties.length > 0,
      };
    },
  }),
  attention: defineQuery({
    summary: "Lists what needs the operator's attention.",
    scope: 'read',
    params: z.strictObject({}),
    run: (office) => listAttention(office, listFailingJobs(office)),
  }),
};
