// Joins a paper to a running demo, and adds its story and its check to the summary.
import type { PeriodNews } from '../../../../client/src/agent/news.js';
import { present } from '../../../../core/src/assert.js';
import type { Network } from '../../network/network.js';
import type { Community } from '../community.js';
import type { Check, Summary } from '../summary.js';
import type { Paper, Telling } from './paper.js';
import { fetchReceipts, listSales } from './receipts.js';
import type { Story } from './story.js';

export interface Staged {
  readonly begin: (community: Community) => void;
  readonly see: (news: PeriodNews) => void;
  readonly tell: (summary: Summary) => Promise<Summary>;
}

const listMissing = (shown: Story['shown']): readonly string[] =>
  Object.keys(shown).filter((name) => !((shown[name] ?? 0) > 0));

function createStory({ id, subject, departures }: Paper, telling: Telling): Story {
  const { scenes, charts, followed } = telling;
  return {
    id,
    subject,
    scenes: scenes.map(({ name, shown, describe }) => [
      name,
      listMissing(shown).length === 0 ? describe() : 'This did not happen in the run.',
    ]),
    shown: Object.assign({}, ...scenes.map(({ shown }) => shown)),
    departures,
    charts,
    followed: followed && { home: followed.home, period: followed.getText('period') },
    tablesCommand: `busbar figures ${id}-tables`,
  };
}

function checkShown({ id, shown }: Story): Check {
  const missing = listMissing(shown);
  const ok = missing.length === 0;
  const detail = ok ? `${Object.keys(shown).length} kinds of event` : `no ${missing.join(', ')}`;
  return { name: `each mechanism of paper ${id} was shown`, ok, detail };
}

export function stagePaper(paper: Paper, network: Network): Staged {
  const seen: PeriodNews[] = [];
  let running: Community | undefined;
  return {
    begin(community) {
      running = community;
      const act = paper.begin?.({ network, community });
      community.afterTurn = async () => act?.();
    },
    see: (news) => void seen.push(news),
    async tell(summary) {
      const community = present(running, 'the homes have traded');
      const receipts = await fetchReceipts(community.pool.reader(), network, summary.height);
      const sales = listSales(receipts, seen);
      const telling = await paper.tell({ network, community, summary, receipts, sales, seen });
      const story = createStory(paper, { followed: sales[0], ...telling });
      return { ...summary, paper: story, checks: [...summary.checks, checkShown(story)] };
    },
  };
}
