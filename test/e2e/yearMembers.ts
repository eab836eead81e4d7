// The member list of consoleYear.long.test.ts.
//
// Each day, each of five homes buys 1 kWh at noon and 1 kWh in the afternoon from the roof of
// member 1. Member 4 has social prices, member 6 has no meter, and member 7 succeeds member 5.
import { createIban, nameMember } from '../../community/test/monthFiles.js';

export const POINTS = ['P1', 'P2', 'P3', 'P4', 'P5', 'P1G'];

export function formatMemberList(): string {
  const comment = '[### Leerzeile für Importer ###],Nachname';
  const head =
    'MitgliedsNr,Name 1,Straße,IBAN,Mandat,Mandatsdatum,Zählpunkt,Energierichtung,registriert seit';
  const rows = POINTS.map((point) => {
    const n = Number(point[1]);
    const member = [n, nameMember(n), n === 3 ? '' : `Side Road ${n}`];
    const direction = point.endsWith('G') ? 'generation' : 'consumption';
    const mandate = [createIban(n), `MANDATE-${n}`, '2024-12-01'];
    return [...member, ...mandate, point, direction, '2024-12-01'].join();
  });
  return `${[comment, head, comment, ...rows].join('\n')}\n`;
}
