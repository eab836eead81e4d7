// Documents of every kind for the tests of PDFs and e-invoices.
import { PNG } from 'pngjs';
import { divHalfAway, PPM, sumOf } from '../../core/src/amount.js';
import type { BillingDocument, DocumentLine, Printable } from '../../bills/src/document/model.js';
import { pdfMessages } from '../../messages/generated/all/pdf.js';
import * as v2 from '../src/invoicePdf/v2/eInvoice.js';

/** The e-invoice that a PDF of the newest template embeds. */
export const createEInvoice = (document: BillingDocument): string =>
  v2.createEInvoice(document, pdfMessages[document.language]);

export const COMMUNITY: BillingDocument['community'] = {
  name: 'Energy Community 1',
  address: 'Street 1\n4020 Linz',
  country: 'AT',
  vatId: 'ATU12345675',
  iban: 'AT611904300234573201',
  mail: 'office@example.org',
  creditorId: 'AT61ZZZ01234567890',
};

export const MEMBER: BillingDocument['member'] = {
  name: 'Member 1',
  address: 'Street 12\n4020 Linz',
  country: 'AT',
  vatId: '',
  iban: 'AT483200000012345864',
  mail: 'member1@example.org',
  number: 'M1',
  vat: 'private',
};

export const createLine = (changes: Partial<DocumentLine> = {}): DocumentLine => ({
  text: 'Energy from the community',
  detail: 'AT0030000000000000000000000000001',
  microUnits: 142_318_000n,
  unit: 'kWh',
  netCents: 1_708n,
  vatCategory: 'S',
  vatPpm: 200_000n,
  ...changes,
});

const FEE = createLine({
  text: 'Membership fee',
  detail: '',
  microUnits: 30_000_000n,
  unit: 'day',
  netCents: 200n,
});

/** The totals and the means of payment follow from the lines. */
export function createDocument(changes: Partial<BillingDocument> = {}): BillingDocument {
  const { lines = [createLine(), FEE], prepaidCents = 0n } = changes;
  const groups = new Map(lines.map((line) => [`${line.vatCategory} ${line.vatPpm}`, line]));
  const vat = [...groups.values()].map(({ vatCategory: category, vatPpm: ratePpm }) => {
    const own = lines.filter((line) => line.vatCategory === category && line.vatPpm === ratePpm);
    const netCents = sumOf(own.map((line) => line.netCents));
    return { category, ratePpm, netCents, vatCents: divHalfAway(netCents * ratePpm, PPM) };
  });
  const netCents = sumOf(lines.map((line) => line.netCents));
  const grossCents = netCents + sumOf(vat.map((part) => part.vatCents));
  const dueCents = grossCents - prepaidCents;
  const means = dueCents === 0n ? 'none' : dueCents > 0n ? 'transfer' : 'payout';
  return {
    number: '2026-00017',
    run: 1,
    side: 'charges',
    corrects: [],
    language: 'en',
    date: '2026-05-04',
    dueDate: '2026-05-18',
    from: '2026-04-01',
    to: '2026-04-30',
    currency: 'EUR',
    community: COMMUNITY,
    member: MEMBER,
    lines,
    vat,
    remarks: [],
    netCents,
    grossCents,
    prepaidCents,
    dueCents,
    arrearsCents: 0n,
    payment: { means, reference: 'RF18539007547034', mandate: '', mandateDate: '' },
    ...changes,
  };
}

export function createPrintable(changes: Partial<BillingDocument> = {}): Printable {
  const document = createDocument(changes);
  const days = Array.from({ length: document.corrects.length > 0 ? 0 : 30 }, (_, i) => {
    const [wh, sharedWh] = [8_000 + ((i * 2_731) % 4_000), 2_500 + ((i * 1_931) % 4_600)];
    const day = `2026-04-${String(i + 1).padStart(2, '0')}`;
    return document.side === 'charges'
      ? { day, importWh: wh, sharedImportWh: sharedWh, exportWh: 0, sharedExportWh: 0 }
      : { day, importWh: 0, sharedImportWh: 0, exportWh: wh, sharedExportWh: sharedWh };
  });
  return { document, days, footer: '' };
}

/** A disc on a transparent ground. */
export function createLogo(size = 64): PNG {
  const logo = new PNG({ width: size, height: size });
  for (let i = 0; i < size * size; i++) {
    const [x, y] = [(i % size) / size - 0.5, Math.floor(i / size) / size - 0.5];
    const colour = y > x * x - 0.05 ? [31, 157, 107] : [231, 161, 26];
    logo.data.set([...colour, Math.hypot(x, y) < 0.48 ? 255 : 0], i * 4);
  }
  return logo;
}

const CORRECTS = [{ number: '2026-00003', date: '2026-04-03' }];
const BUSINESS = { ...MEMBER, vatId: 'ATU98765432' };
const SWISS = { address: 'Street 1a\n8000 Zürich', country: 'CH' };

const createSale = (changes: Partial<DocumentLine>): Partial<BillingDocument> => ({
  side: 'credits',
  lines: [
    createLine({ text: 'Energy to the community', netCents: -1_281n, vatPpm: 0n, ...changes }),
  ],
});

export const CASES = {
  invoice: { savingCents: 1_140n },
  debit: {
    arrearsCents: 1_999n,
    payment: {
      ...createDocument().payment,
      means: 'debit',
      mandate: 'M1',
      mandateDate: '2026-01-09',
    },
  },
  private: createSale({ vatCategory: 'O' }),
  small: { ...createSale({ vatCategory: 'E' }), member: { ...BUSINESS, vat: 'exempt' } },
  smallWithTaxNumber: {
    ...createSale({ vatCategory: 'E' }),
    member: { ...MEMBER, vatId: '12/345/67890', vat: 'exempt' },
  },
  liable: { ...createSale({ vatPpm: 130_000n }), member: { ...BUSINESS, vat: 'liable' } },
  reverseCharge: {
    ...createSale({ vatCategory: 'AE' }),
    member: { ...BUSINESS, vat: 'reverse-charge' },
  },
  withoutVat: {
    community: { ...COMMUNITY, vatId: '', creditorId: '' },
    member: BUSINESS,
    lines: [createLine({ vatCategory: 'O', vatPpm: 0n })],
  },
  prepaid: {
    prepaidCents: 1_890n,
    lines: [
      createLine(),
      createLine({ text: 'Rewards', detail: '', microUnits: 0n, netCents: -133n }),
    ],
  },
  correction: {
    corrects: CORRECTS,
    lines: [createLine({ microUnits: 4_000_000n, netCents: 48n })],
  },
  creditNote: {
    corrects: CORRECTS,
    lines: [createLine({ microUnits: -4_000_000n, netCents: -48n })],
  },
  selfBilledMore: {
    ...createSale({ vatCategory: 'O', microUnits: 4_000_000n, netCents: -36n }),
    corrects: CORRECTS,
  },
  selfBilledLess: {
    ...createSale({ vatCategory: 'O', microUnits: -4_000_000n, netCents: 36n }),
    corrects: CORRECTS,
  },
  swiss: {
    currency: 'CHF',
    community: { ...COMMUNITY, ...SWISS, iban: 'CH5800791123000889012', vatId: 'CHE-123.456.788' },
    member: { ...MEMBER, ...SWISS },
    lines: [createLine({ vatPpm: 81_000n })],
  },
} satisfies Record<string, Partial<BillingDocument>>;

const NOWHERE = { country: '', iban: '' };

/** Their e-invoices break a rule of EN 16931. */
export const INVALID_CASES = {
  noCountry: { community: { ...COMMUNITY, ...NOWHERE }, member: { ...MEMBER, ...NOWHERE } },
  noVatId: { community: { ...COMMUNITY, vatId: '' } },
  liableWithoutVatId: { ...CASES.liable, member: { ...MEMBER, vat: 'liable' } },
  buyerWithTaxNumber: { ...CASES.reverseCharge, community: { ...COMMUNITY, vatId: '12/345' } },
} satisfies Record<string, Partial<BillingDocument>>;
