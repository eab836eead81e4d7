// Short tables in code pages, where a single name has to show which one it is.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import iconv from 'iconv-lite';
import { explain } from '../../messages/src/explanation.js';
import { decodeText, recodeAsReleased } from '../src/files/text.js';
import { listTables } from '../src/table/open.js';

const NAMES: Readonly<Record<string, string>> = {
  'windows-1252': `Größenweg|Müller|GRÖßE|Straße|Öl|Ärztehaus|Süß|50,00 €|Šimon Žužek|Cœur|l’Exemple
    Irène|Hélène|Ève|François|Noël|à|García Irène|Muñoz|Núñez|João|Conceição|Gonçalves|Søren|Åse|Ærø
    Niccolò|Forlì|Väinö|Jyväskylä|Hämäläinen|Pää|Tõnu|Þórður|Tomáš|m³|°C|Nº 5|Mª José|£50|§ 3|FIRMA®
    „Sonne“|D´Angelo|Nord–Süd|¿como|MÜLLER|McÉwan|1\u00a0234|½|Ø|Zählpunkt|Énergie|créé|Île`,
  'windows-1250': `Łukasz|Činná|Dvořák|Jiří|Němec|Černý|Kučera|Spotřeba Výroba|Paweł|Wałęsa|Gdańsk
    Dąbrowski|Zużycie|Wartość|Łódź|Śląsk|Ľubomír|Šťastný`,
  gb18030: '成员玥|王|李明|张伟|用电量kWh|A栋|3号楼|金额（元）|陈喆|刘䶮|姓名,电表号',
  'windows-1251': 'Мария Петрова|Потребление',
  macintosh: 'Müller|Größenweg|Bäcker|Hélène',
  cp850: 'Müller Jörg Bäcker',
};

for (const [page, names] of Object.entries(NAMES))
  test(`one name is enough to read a table in ${page}`, () => {
    const note = explain('errors.files.readAsCodePage', { page });
    const wrong = names.split(/\||\n +/).flatMap((name) => {
      const text = `name;point\n${name};AT001\n`;
      const read = decodeText(iconv.encode(text.replaceAll('\n', '\r\n'), page), 'a.csv');
      if (read.text !== text) return `${name}: ${read.text}`;
      assert.deepEqual(read.note, note, name);
      return [];
    });
    assert.deepEqual(wrong, []);
  });

test('a hint decides only what the bytes leave open', () => {
  const readName = (name: string, page: string, country?: string): string | undefined =>
    listTables('a.csv', iconv.encode(`name\n${name}\n`, page), { country })[0]?.head[1]?.cells[0];
  assert.equal(readName('Kočner', 'windows-1250'), 'Koèner');
  assert.equal(readName('Kočner', 'windows-1250', 'CZ'), 'Kočner');
  assert.equal(readName('Núñez', 'windows-1252', 'CZ'), 'Núñez');
  assert.equal(readName('Größenweg', 'windows-1252', 'CN'), 'Größenweg');
});

test('sentences decide where each word fits several pages', () => {
  for (const [page, line] of [
    ['windows-1250', 'Ez a fogyasztó az elszámolás szerint nem kapott energiát a tetőn.'],
    ['windows-1253', 'Η κατανάλωση της ημέρας και η παραγωγή από τον μετρητή του μέλους'],
  ] as const) {
    const text = `${line}\n`.repeat(5);
    assert.equal(decodeText(iconv.encode(text, page), 'a.csv').text, text);
  }
});

test('UTF-16 needs no note, and UTF-8 with a broken character is refused', () => {
  const text = 'name;point\nŁukasz 成员玥;1\n';
  for (const page of ['utf-16le', 'utf-16be'])
    for (const addBOM of [true, false])
      assert.deepEqual(decodeText(iconv.encode(text, page, { addBOM }), 'a.csv'), { text });
  const broken = Buffer.concat([Buffer.from(text), Buffer.of(0xfc)]);
  assert.throws(() => decodeText(broken, 'a.csv'), /a.csv:3: invalid UTF-8/);
});

test('the audit tries the texts that release 0.7.0 read on each version of Node.js', () => {
  const texts = recodeAsReleased(iconv.encode('Šimon', 'windows-1252'));
  assert.deepEqual(texts.map(String), ['Šimon', '\u008aimon']);
});
