// The requests of a member's personal page. No parameter names a member: the link alone does.
import { z } from 'zod';
import { listAllFeeLines } from '../../../../bills/src/document/feeLines.js';
import { fetchGenesisText } from '../../../../operator/src/connection/genesisText.js';
import { DAY_MS } from '../../../../core/src/time.js';
import { explain } from '../../../../messages/src/explanation.js';
import { createIssue } from '../../../../formats/src/files/schemaIssue.js';
import { formatEvccSettings } from '../../../../home/src/signal/evcc.js';
import { nameEnding } from '../../billing/write.js';
import { loadEda } from '../../eda/load.js';
import { findEdaSettings } from '../../register/edaTables.js';
import { renderPdf } from '../../invoicePdf/render.js';
import { fetchAncestor, fetchHops } from '../../memberPage/headers.js';
import { loadOwnInvoice } from '../../memberPage/invoices.js';
import { findHint, readEnergy, readHome } from '../../memberPage/page.js';
import { findSupplier } from '../../sharing/invoices.js';
import { derivePriceToken } from '../../access/links.js';
import { defineMemberQuery, Download } from '../route.js';
import { createPaymentCode } from '../../memberPage/balance.js';

const MAX_SPAN_DAYS = 366;

const NOTHING = z.strictObject({});
const INVOICE = z.strictObject({ number: z.string().min(1).max(40) });
const HEIGHT = z.bigint().min(1n).max(BigInt(Number.MAX_SAFE_INTEGER));
const SPAN = z
  .strictObject({
    from: z.iso.date(),
    to: z.iso.date(),
    /** Makes a repeated request a new one for the page. */
    attempt: z.number().optional(),
  })
  .refine(
    ({ from, to }) => {
      const days = (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
      return days >= 1 && days <= MAX_SPAN_DAYS;
    },
    createIssue(explain('errors.members.spanLength', { max: MAX_SPAN_DAYS })),
  );

export const memberRoutes = {
  member_home: defineMemberQuery({ params: NOTHING, run: readHome }),
  member_consents: defineMemberQuery({
    params: NOTHING,
    async run({ register, member }) {
      const eda = findEdaSettings(register) && (await loadEda());
      return { consents: eda?.listConsentHelp(register, member.id) ?? [] };
    },
  }),
  member_energy: defineMemberQuery({ params: SPAN, run: readEnergy }),
  member_spare: defineMemberQuery({
    params: NOTHING,
    run: async (context) => ({ hint: await findHint(context) }),
  }),
  member_evcc: defineMemberQuery({
    params: NOTHING,
    run: ({ register, member, publicUrl }) => ({
      ...formatEvccSettings(
        (tariff) => `${publicUrl}api/prices/${tariff}`,
        derivePriceToken(register, member.id),
      ),
      hasSupplier: findSupplier(register, member.id) !== undefined,
    }),
  }),
  member_invoice: defineMemberQuery({
    params: INVOICE,
    async run(context, { number }) {
      const printable = await loadOwnInvoice(context, number);
      const name = `${number}${nameEnding(printable)}`;
      return new Download(name, 'application/pdf', await renderPdf(printable));
    },
  }),
  member_payment: defineMemberQuery({
    params: NOTHING,
    run: async (context) => ({ code: await createPaymentCode(context) }),
  }),
  member_proof: defineMemberQuery({
    params: INVOICE,
    async run(context, { number }) {
      const { document, proof, seal } = await loadOwnInvoice(context, number);
      // A cancellation carries its original's proof, which the page would take for a false one.
      if (document.cancels !== undefined) return { proof: undefined, fees: undefined };
      const lines = listAllFeeLines(document);
      const fees = seal && {
        lines,
        language: document.language,
        hops: seal.hops,
        leaves: seal.leaves,
      };
      return { proof, fees: lines.length > 0 ? fees : undefined };
    },
  }),
  member_genesis: defineMemberQuery({
    params: NOTHING,
    run: async ({ client }) => ({ text: await fetchGenesisText(client) }),
  }),
  member_headers: defineMemberQuery({
    params: NOTHING,
    run: async ({ client }) => ({ hops: await fetchHops(client) }),
  }),
  member_ancestor: defineMemberQuery({
    params: z.strictObject({ height: HEIGHT, under: HEIGHT }),
    run: ({ client }, heights) => fetchAncestor(client, heights),
  }),
};
