// An invitation, and the request of a home to join (joining 2 to 4): as the node keeps them and as
// the methods of invitation.ts show them.
import { z } from 'zod';
import { bytes, count, flag, hash, integer, marketId, text } from './forms.js';

const meterNumber = z
  .string()
  .regex(/^[0-9]{12}$/, 'expected 12 digits')
  .describe('the number on the meter, 12 digits');

/** What the operator knows of the home already: `busbar admit --request` takes it over. */
export const homePlan = z.strictObject({
  maxImportW: integer('most that the house may draw').optional(),
  maxExportW: integer('most that it may feed in').optional(),
  green: flag('whether it makes green energy').optional(),
  gridNode: z.string().max(64).describe('its node of the grid').optional(),
  number: meterNumber.optional(),
  market: marketId.optional(),
  money: z
    .string()
    .regex(/^[0-9]{1,12}(\.[0-9]{1,9})?$/)
    .describe('what it begins with, decimal')
    .optional(),
});

const signature = (whose: string) => bytes(`signature of the key of the ${whose}`, 64);

/** What a home sends with its one-time key, and signs with its own (core/src/joining.ts). */
export const joinRequest = z.strictObject({
  home: hash('public key of the home'),
  meter: hash('public key of its meter'),
  number: meterNumber,
  maxImportW: integer('most that the house may draw'),
  maxExportW: integer('most that it may feed in'),
  green: flag('whether it makes green energy'),
  importWh: integer('register of the meter at readMs'),
  exportWh: integer('register of the meter at readMs'),
  readMs: integer('when it was read, UTC ms'),
  homeSignature: signature('home'),
  meterSignature: signature('meter'),
});

export type JoinRequest = z.output<typeof joinRequest>;

export const invitation = z.object({
  number: count('by which commands name it'),
  name: text('for whom it is'),
  publicKey: bytes('of the one-time key', 32),
  expiresMs: integer('UTC ms'),
  state: z
    .enum(['open', 'waiting', 'joined', 'expired'])
    .describe('waiting: a home has asked to join'),
  plan: homePlan,
  request: joinRequest.nullable(),
  home: hash('public key of the home that waits or has joined; null: not known').nullable(),
});

export type InvitationView = z.output<typeof invitation>;

export const newInvitation = z.strictObject({
  name: z.string().min(1).max(64).describe('for whom it is'),
  publicKey: hash('public half of the one-time key'),
  plan: homePlan.default({}),
});

export type NewInvitation = z.output<typeof newInvitation>;

export const homeNode = z.object({
  name: text('of the node'),
  publicKey: bytes('by which it is known', 32),
  address: text('of its port for homes'),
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
