// The statement as a file: to print, for a spreadsheet, for programs. Its proofs are in it, where
// there are any.
import { Section } from '../../kit/section.js';
import { language } from '../../show/language.js';
import { saveFile } from '../../source/save.js';
import type { Billed, Checked } from './statement.js';
import { billWords } from './words.js';

interface KeepProps {
  readonly billed: Billed;
  readonly name: string;
}

const sealIn = ({ seal: { hash, height, timeMs, signers } }: Checked) => ({
  ...{ hash, height: BigInt(height), timeMs: BigInt(timeMs), signers: Number(signers) },
});

export async function saveStatementPage(
  { checked, statement }: Billed,
  name: string,
): Promise<void> {
  if (statement === undefined) return;
  const { statementPage } = await import('../../../../bills/src/statement/page.js');
  const signed = checked && sealIn(checked);
  saveFile(`${name}.html`, 'text/html', statementPage(statement, language.value, signed));
}

export function Keep({ billed, name }: KeepProps) {
  const { checked, statement, isPartial } = billed;
  const { keep, keepWhy, keepTold, page, table, data } = billWords();
  if (statement === undefined) return null;
  const asTable = async (): Promise<void> => {
    const { statementCsv } = await import('../../../../bills/src/statement/table.js');
    saveFile(`${name}.csv`, 'text/csv', statementCsv(statement, language.value));
  };
  const asData = (): void =>
    saveFile(`${name}.json`, 'application/json', JSON.stringify(statement, null, 1));
  return (
    <Section title={keep}>
      <p class="quiet">{checked === undefined ? keepTold : keepWhy}</p>
      <div class="actions">
        <button disabled={isPartial} onClick={() => void saveStatementPage(billed, name)}>
          {page}
        </button>
        <button class="soft" onClick={() => void asTable()}>
          {table}
        </button>
        <button class="soft" disabled={isPartial} onClick={asData}>
          {data}
        </button>
      </div>
    </Section>
  );
}
