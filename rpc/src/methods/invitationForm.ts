// An invitation, and the request of a home to join (joining 2 to 4): as the node keeps them and as
// the methods of invitation.ts show them.
import { z } from 'zod';
import {
  METER_NUMBER_FORM,
  METER_SALT_BYTES,
  PRINTED_NUMBER,
} from '../../../core/src/meterNumber.js';
import { bytes, count, flag, hash, integer, marketId, text } from './forms.js';

const meterNumber = z
  .string()
  .regex(PRINTED_NUMBER, `expected ${METER_NUMBER_FORM}`)
  .describe('the number on the meter, as printed; 12 digits before rules version 6');

/** What the operator knows of the home already: `busbar admit --request` takes it over. */
export const homePlan = z.strictObject({
  maxImportW: integer('maximum import power').optional(),
  maxExportW: integer('maximum export power').optional(),
  green: flag('whether the household generates green energy').optional(),
  gridNode: z.string().max(64).describe("the household's bus on the feeder").optional(),
  number: meterNumber.optional(),
  market: marketId.optional(),
  money: z
    .string()
    .regex(/^[0-9]{1,12}(\.[0-9]{1,9})?$/)
    .describe('opening balance, as a decimal')
    .optional(),
});

const signature = (whose: string) => bytes(`signature by the key of the ${whose}`, 64);

/** What a home sends with its one-time key, and signs with its own (core/src/joining.ts). */
export const joinRequest = z.strictObject({
  home: hash('public key of the home'),
  meter: hash('public key of its meter'),
  number: meterNumber,
  salt: bytes('salt for the hash of a number that is not 12 digits', METER_SALT_BYTES).optional(),
  maxImportW: integer('maximum import power'),
  maxExportW: integer('maximum export power'),
  green: flag('whether the household generates green energy'),
  importWh: integer('meter register at `readMs`'),
  exportWh: integer('meter register at `readMs`'),
  readMs: integer('time of the reading, UTC ms'),
  homeSignature: signature('home'),
  meterSignature: signature('meter'),
});

export type JoinRequest = z.output<typeof joinRequest>;

export const invitation = z.object({
  number: count('number that identifies the invitation in commands'),
  name: text('name of the invited household'),
  publicKey: bytes('public part of the one-time key', 32),
  expiresMs: integer('UTC ms'),
  state: z
    .enum(['open', 'waiting', 'joined', 'expired'])
    .describe('waiting: a home has asked to join'),
  plan: homePlan,
  request: joinRequest.nullable(),
  home: hash('public key of the home that is waiting or has joined; null: unknown').nullable(),
});

export type InvitationView = z.output<typeof invitation>;

export const newInvitation = z.strictObject({
  name: z.string().min(1).max(64).describe('name of the invited household'),
  publicKey: hash('public part of the one-time key'),
  plan: homePlan.default({}),
});

export type NewInvitation = z.output<typeof newInvitation>;

export const homeNode = z.object({
  name: text('name of the node'),
  publicKey: bytes("the node's public key", 32),
  address: text("address of the node's port for homes"),
});

export type HomeNodeView = z.output<typeof homeNode>;

/** What a node that serves homes does with invitations. */
export interface HomeInvitations {
  /** Nodes that serve homes, this one first. Throws CONFIG where its own address is not known. */
  nodes(): readonly HomeNodeView[];
  /** Numbers of the new ones, in their order. */
  invite(invitations: readonly NewInvitation[], expiresMs: bigint): readonly number[];
  list(): readonly InvitationView[];
  /** Whether there was one. */
  withdraw(number: number): boolean;
}
