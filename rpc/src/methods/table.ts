// Every method of this version. rpc.discover and the reference page are printed from this table.
import { z } from 'zod';
import { Verbatim } from '../protocol/encode.js';
import { accountMethods } from './account.js';
import { alarmMethods } from './alarms.js';
import { auctionMethods } from './auctions.js';
import { billMethods } from './bill.js';
import { blockMethods } from './block.js';
import { certificateMethods } from './certificate.js';
import { chainMethods } from './chain.js';
import { chainEventMethods } from './chainEvents.js';
import { changeMethods } from './changes.js';
import { communityMethods } from './community.js';
import { confirmationMethods } from './confirmation.js';
import { congestionMethods } from './congestion.js';
import { contractMethods } from './contract.js';
import { disputeMethods } from './disputes.js';
import { electionMethods } from './election.js';
import { dutyMethods } from './duty.js';
import { eventProofMethods } from './eventProof.js';
import { eventMethods } from './events.js';
import { feederMeterMethods } from './feederMeter.js';
import { gapMethods } from './gaps.js';
import { genesisMethods } from './genesis.js';
import { invitationMethods } from './invitation.js';
import { accountChangeMethods } from './accountChanges.js';
import { journalMethods } from './journal.js';
import { lightMethods } from './light.js';
import { witnessMethods } from './witness.js';
import { liveReadingMethods } from './liveReadings.js';
import { mandateMethods } from './mandates.js';
import { marketMethods } from './market.js';
import { meterMethods } from './meters.js';
import { type AnyMethod, method } from './method.js';
import { neighbourMethods } from './neighbours.js';
import { nodeMethods } from './node.js';
import { offerMethods } from './offer.js';
import { discoverParams, openRpc } from './openrpc.js';
import { orderMethods } from './order.js';
import { parkedMethods } from './parked.js';
import { periodMethods } from './period.js';
import { periodLineMethods } from './periodLines.js';
import { periodTransactionMethods } from './periodTransactions.js';
import { pointsMethods } from './points.js';
import { priceMethods } from './prices.js';
import { proofMethods } from './proof.js';
import { quoteMethods } from './quotes.js';
import { readingMethods } from './reading.js';
import { registerCopyMethods } from './registerCopy.js';
import { regulatorMethods } from './regulator.js';
import { sealMethods } from './seals.js';
import { sessionMethods } from './session.js';
import { settlementMethods } from './settlement.js';
import { sharingMethods } from './sharing.js';
import { signerMethods } from './signers.js';
import { signatureMethods } from './signatures.js';
import { tallyMethods } from './tallies.js';
import { totalsMethods } from './totals.js';
import { tradeMethods } from './trades.js';
import { txMethods } from './tx.js';
import { tieMethods } from './ties.js';
import { retentionMethods } from './retention.js';

const called = {
  ...sessionMethods,
  ...nodeMethods,
  ...registerCopyMethods,
  ...blockMethods,
  ...signerMethods,
  ...chainEventMethods,
  ...chainMethods,
  ...changeMethods,
  ...electionMethods,
  ...tieMethods,
  ...proofMethods,
  ...lightMethods,
  ...witnessMethods,
  ...eventProofMethods,
  ...txMethods,
  ...accountMethods,
  ...journalMethods,
  ...accountChangeMethods,
  ...totalsMethods,
  ...neighbourMethods,
  ...tradeMethods,
  ...billMethods,
  ...orderMethods,
  ...mandateMethods,
  ...contractMethods,
  ...disputeMethods,
  ...regulatorMethods,
  ...dutyMethods,
  ...confirmationMethods,
  ...retentionMethods,
  ...tallyMethods,
  ...marketMethods,
  ...congestionMethods,
  ...periodMethods,
  ...parkedMethods,
  ...periodLineMethods,
  ...periodTransactionMethods,
  ...communityMethods,
  ...priceMethods,
  ...quoteMethods,
  ...auctionMethods,
  ...settlementMethods,
  ...readingMethods,
  ...meterMethods,
  ...liveReadingMethods,
  ...feederMeterMethods,
  ...gapMethods,
  ...offerMethods,
  ...signatureMethods,
  ...certificateMethods,
  ...pointsMethods,
  ...sharingMethods,
  ...sealMethods,
  ...eventMethods,
  ...genesisMethods,
  ...invitationMethods,
  ...alarmMethods,
};

const discover = {
  'rpc.discover': method({
    scope: 'read',
    summary: 'Returns this interface as an OpenRPC document.',
    params: discoverParams,
    result: z.custom<Verbatim>().describe('an OpenRPC 1.3 document'),
    run: (_, { components = false }) => discovered(components),
    forHomes: 'same',
  }),
};

export const TYPED_METHODS = { ...discover, ...called };
export type MethodTable = typeof TYPED_METHODS;

export const METHODS: Readonly<Record<string, AnyMethod>> = TYPED_METHODS as never;

const documents = new Map<boolean, Verbatim>();
function discovered(components: boolean): Verbatim {
  const document = documents.get(components) ?? new Verbatim(openRpc(METHODS, { components }));
  documents.set(components, document);
  return document;
}
