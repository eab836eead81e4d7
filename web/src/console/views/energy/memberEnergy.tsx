// A member's billed energy of one year on their record, and their annual statement.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { download } from '../../kit/api.js';
import { formatCents } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { type Figure, FigureList, formatEnergy, formatShare, SpanChart } from './charts.js';
import { PrintButton } from './caveats.js';
import { words } from './words.js';

export function MemberEnergy({ member }: { readonly member: number }): JSX.Element | null {
  const [year, choose] = useState<number>();
  const query = useQuery('reports_member', { member, year });
  const action = useAction();
  const { data } = query;
  if (data === undefined) return <Notice of={query} />;
  if (data.years.length === 0) return null;
  const { from, to, total, savingCents } = data;
  const { energy: texts, view } = words();
  const listSide = (whole: 'used' | 'generated', part: 'bought' | 'sold'): Figure[] =>
    total[whole] === 0
      ? []
      : [
          [texts[whole], formatEnergy(total[whole])],
          [texts[part], formatEnergy(total[part]), formatShare(total[part], total[whole])],
        ];
  const saved: Figure[] =
    savingCents === undefined ? [] : [[texts.saved, formatCents(savingCents)]];
  const tools = (
    <div class="energy-tools">
      <select
        aria-label={view.year}
        value={data.year}
        onChange={({ currentTarget }) => choose(Number(currentTarget.value))}
      >
        {data.years.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
      <PrintButton
        label={view.statement}
        days={{ from, to }}
        action={action}
        print={(acceptsObstacles) =>
          download('reports_statement', { member, from, to, acceptsObstacles })
        }
      />
    </div>
  );
  return (
    <div class="energy-view">
      <Section title={view.title} aside={tools}>
        <Notice of={action} />
        <FigureList
          figures={[...listSide('used', 'bought'), ...listSide('generated', 'sold'), ...saved]}
        />
        <SpanChart of={data} />
      </Section>
    </div>
  );
}
