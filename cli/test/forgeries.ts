// The forged PDFs of the manual's table (docs/households/sharing-bill.md), with what the command
// says of each. The verifier's test drops the same files.
import { PNG } from 'pngjs';
import type { Printable } from '../../bills/src/document/model.js';
import { NEWEST_TEMPLATE } from '../../bills/src/templates/versions.js';
import { prepareLogo } from '../../community/src/invoicePdf/logo.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { createLogo } from '../../community/test/printables.js';
import { changeDocument, rewritePdf, swapPage } from './sealedCommunity.js';

export const OTHER_IBAN = 'DE89370400440532013000';
const NOT_VALID = ['not valid', 'BAD_PROOF'] as const;
const PARTLY = ['partly verified', 'PARTLY_VERIFIED'] as const;
const OTHER_PAGE = /^wrong +the page is not the one that its data give/m;
export const OTHER_SEAL = /^wrong +the document is not the one that the community sealed/m;

type Forgery = readonly [
  what: string,
  verdict: readonly [string, string],
  files: readonly (readonly [() => Promise<Uint8Array>, RegExp])[],
];

function listChanges({ document }: Printable) {
  const dearer = { grossCents: document.grossCents + 9000n, dueCents: document.dueCents + 9000n };
  const elsewhere = { community: { ...document.community, iban: OTHER_IBAN } };
  const stranger = { member: { ...document.member, name: 'Somebody else' } };
  const tripled = {
    lines: document.lines.map((one) => ({ ...one, microUnits: 3n * one.microUnits })),
  };
  return { dearer, elsewhere, stranger, tripled };
}

/** These keep the true data, and change what the file shows. */
function listForgedPages(invoice: Printable, truePdf: Uint8Array): readonly Forgery[] {
  const { document } = invoice;
  const showPage = async (printable: Printable) => swapPage(await renderPdf(printable), truePdf);
  const { dearer, elsewhere, stranger, tripled } = listChanges(invoice);
  return [
    [
      'Shows another amount, account, payment code, energy or addressee than its data',
      NOT_VALID,
      [dearer, elsewhere, tripled, stranger].map((change) => [
        () => showPage(changeDocument(invoice, change)),
        OTHER_PAGE,
      ]),
    ],
    [
      'Has white text, or a picture that covers text',
      NOT_VALID,
      ['1 1 1 rg BT /F1 3 Tf <0001> Tj ET', '1 1 1 rg 400 280 140 30 re f'].map((added) => [
        () =>
          rewritePdf(truePdf, (one) => {
            const text = Buffer.from(one.stream ?? []).toString('latin1');
            return text.includes('\nBT\n')
              ? { ...one, stream: Buffer.from(text + added, 'latin1') }
              : one;
          }),
        OTHER_PAGE,
      ]),
    ],
    [
      'Has another e-invoice than its page',
      NOT_VALID,
      [
        [
          () =>
            rewritePdf(truePdf, (one) => {
              if (!one.head.includes('text#2Fxml')) return one;
              const xml = Buffer.from(one.stream ?? []).toString();
              return {
                ...one,
                stream: Buffer.from(xml.replace(document.community.iban, OTHER_IBAN)),
              };
            }),
          /^wrong +the embedded e-invoice/m,
        ],
      ],
    ],
  ];
}

export function listForgeries(invoice: Printable, truePdf: Uint8Array): readonly Forgery[] {
  const { document } = invoice;
  const { dearer, elsewhere, stranger, tripled } = listChanges(invoice);
  const unsealed = { ...invoice, seal: undefined };
  return [
    ...listForgedPages(invoice, truePdf),
    [
      'Has another amount, account, energy or addressee in its data too',
      NOT_VALID,
      (
        [
          [dearer, /^wrong +total: /m],
          [elsewhere, /^wrong +bank account: the document has "DE89/m],
          [tripled, /^wrong +quantities: /m],
          [stranger, /^wrong +addressee: /m],
          [{ dueCents: dearer.dueCents }, /^wrong +the amounts of the document do not add up/m],
        ] as const
      ).map(([change, fault]) => [() => renderPdf(changeDocument(unsealed, change)), fault]),
    ],
    [
      'Has another due date, reference, footer or logo than the community sealed',
      NOT_VALID,
      [
        changeDocument(invoice, { dueDate: document.date }),
        changeDocument(invoice, {
          payment: { ...document.payment, reference: 'RF18539007547034' },
        }),
        { ...invoice, footer: 'Pay at the door.' },
        { ...invoice, logo: prepareLogo(PNG.sync.write(createLogo(48))) },
      ].map((printable) => [() => renderPdf(printable), OTHER_SEAL]),
    ],
    [
      'Was added to or saved by another program, or poses as one of release 0.7.0',
      NOT_VALID,
      [
        async () => Buffer.concat([truePdf, Buffer.from('99 0 obj\n(more)\nendobj\n')]),
        () =>
          rewritePdf(truePdf, (one) =>
            one.head === `(${NEWEST_TEMPLATE})` ? { ...one, head: '(1)' } : one,
          ),
      ].map((create) => [create, /^wrong +this PDF is not as Busbar wrote it/m]),
    ],
    ['Has no seal', PARTLY, [[() => renderPdf(unsealed), /^not proved the document has no seal/m]]],
    [
      "Names another account than the payee's in a remark",
      PARTLY,
      [
        [
          () => renderPdf({ ...unsealed, footer: 'Pay to DE89 3704 0044 0532 0130 00 instead.' }),
          /^not proved its text names the account DE89370400440532013000/m,
        ],
      ],
    ],
  ];
}
