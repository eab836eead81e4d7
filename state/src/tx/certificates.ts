// transferCertificate, retireCertificate: whoever has a green certificate hands it over, or claims
// its kWh once and for ever (market-reputation 1.12). How one comes to be: certificates/certify.ts.
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { TxOf } from '../../../core/src/tx.js';
import { handOver, retire } from '../certificates/certify.js';
import { type Certificate, CERTIFICATES } from '../certificates/tables.js';
import { type CheckContext, accountOf, type TxRule } from './context.js';

/** The owner may dispose of it, and it is not retired. A certificate belongs to no market. */
function ownedBy(
  { world }: CheckContext,
  { body, sender }: TxOf<'transferCertificate' | 'retireCertificate'>,
): ErrorCode | Certificate {
  if (body.market !== '') return 'UNKNOWN_MARKET';
  const found = world.get(CERTIFICATES, body.serial);
  if (found === undefined) return 'NOT_FOUND';
  if (!equalBytes(found.owner, sender)) return 'NOT_ALLOWED';
  return found.retired ? 'CERTIFICATE_RETIRED' : found;
}

export const transferCertificate: TxRule<'transferCertificate'> = (context, tx) => {
  const found = ownedBy(context, tx);
  if (typeof found === 'string') return found;
  const to = accountOf(context, tx.body.to);
  // A meter signs readings alone: what it got nobody could move again.
  if (to === undefined || to.role === 'meter' || equalBytes(tx.body.to, tx.sender))
    return 'UNKNOWN_ACCOUNT';
  return (at) => handOver(at, tx.body, found);
};

export const retireCertificate: TxRule<'retireCertificate'> = (context, tx) => {
  const found = ownedBy(context, tx);
  if (typeof found === 'string') return found;
  return (at) => retire(at, tx.body.serial, found);
};
