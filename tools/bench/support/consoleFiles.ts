// The member list and the DSO's reports of a community of any size. Every fifth member has a roof.
import { createIban, namePoint } from '../../../community/test/monthFiles.js';

const QUARTER_MS = 900_000;
const DAYS = 31;

function listPoints(members: number) {
  return Array.from({ length: members }, (_, i) => i + 1).flatMap((n) =>
    (n % 5 === 0 ? [false, true] : [false]).map((isRoof) => ({
      n,
      isRoof,
      id: namePoint(2 * n + Number(isRoof)),
    })),
  );
}

export function formatMemberList(members: number, firstDay: string): string {
  const head = 'member number,name,address,mail,iban,mandate,mandate date,point,direction,from';
  const rows = listPoints(members).map(({ n, isRoof, id }) => [
    ...[n, `Member ${n}`, `Side Road ${n}`, `m${n}@example.org`, createIban(n), `MANDATE-${n}`],
    ...[firstDay, id, isRoof ? 'generation' : 'consumption', firstDay],
  ]);
  return `${[head, ...rows].join('\n')}\n`;
}

/** 31 days in the layout of the EDA portal. The values are uneven, so shares have remainders. */
export function formatReport(members: number, month: string, seed: number): string {
  const points = listPoints(members);
  const formatRow = (label: string, format: (point: (typeof points)[number]) => string): string =>
    [label, ...points.map(format)].join(';');
  const values = Array.from({ length: DAYS * 96 }, (_, i) => {
    const time = new Date(Date.parse(`${month}-01`) + i * QUARTER_MS).toISOString();
    const label = `${time.slice(0, 10).split('-').reverse().join('.')} ${time.slice(11, 19)}`;
    const sun = Math.max(0, -Math.cos((2 * Math.PI * i) / 96));
    return formatRow(label, ({ n, isRoof }) => {
      const noise = ((i * 7919 + n * 104_729 + seed) % 997) / 997;
      const kwh = isRoof ? sun * (0.2 + noise) : 0.02 + 0.2 * noise;
      return `${kwh.toFixed(3).replace('.', ',')};L1`;
    });
  });
  const head = [
    formatRow('MeteringpointID', ({ id }) => `${id};MM`),
    formatRow('Energy direction', ({ isRoof }) => (isRoof ? 'GENERATION;' : 'CONSUMPTION;')),
    formatRow('Metering Interval', () => 'QH;'),
    formatRow('Metercode', ({ isRoof }) =>
      isRoof
        ? 'Gesamte gemeinschaftliche Erzeugung [KWH];'
        : 'Gesamtverbrauch lt. Messung (bei Teilnahme gem. Erzeugung) [KWH];',
    ),
  ];
  return `${[...head, ...values].join('\r\n')}\r\n`;
}
