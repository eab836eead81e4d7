// Who holds the bookkeeping right (consensus 3.9). Figures are shown only where the node gives
// them: to a household its own.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { day, energy } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';

type Candidacy = ResultOf<'chain_election'>['candidates'][number]['candidacy'];

interface Words {
  readonly title: string;
  readonly why: string;
  readonly next: (date: string) => string;
  readonly first: string;
  readonly term: (uncovered: string) => string;
  readonly candidacy: Readonly<Record<Candidacy, string>>;
}

const words = wordsOf<Words>({
  en: {
    title: 'Who keeps the books',
    why:
      'The validator whose home used the least energy without a guarantee of origin proposes ' +
      'the blocks and earns their grant.',
    next: (date) => `Next election: ${date}`,
    first: 'Elected',
    term: (uncovered) => `${uncovered} without a guarantee of origin in this term`,
    candidacy: {
      ranked: 'Next in line',
      ineligible: 'Suspended or too little credit',
      away: 'Missed its turns',
      signedTwice: 'Signed twice',
      inactive: 'Inactive or penalised',
      tooLittleEnergy: 'Too little energy',
      notCounted: 'Not ranked',
    },
  },
  de: {
    title: 'Wer die Bücher führt',
    why:
      'Der Validator, dessen Haushalt am wenigsten Strom ohne Herkunftsnachweis bezogen hat, ' +
      'schlägt die Blöcke vor und erhält deren Prämie.',
    next: (date) => `Nächste Wahl: ${date}`,
    first: 'Gewählt',
    term: (uncovered) => `${uncovered} ohne Herkunftsnachweis in dieser Amtszeit`,
    candidacy: {
      ranked: 'Rückt nach',
      ineligible: 'Gesperrt oder zu wenig Kredit',
      away: 'Ausgefallen',
      signedTwice: 'Doppelt signiert',
      inactive: 'Inaktiv oder bestraft',
      tooLittleEnergy: 'Zu wenig Strom',
      notCounted: 'Ohne Rang',
    },
  },
  zh: {
    title: '谁获得记账权',
    why: '无绿色来源证明的用电量最少的家庭，其验证节点优先提议区块并获得出块奖励。',
    next: (date) => `下次选举：${date}`,
    first: '当选',
    term: (uncovered) => `本任期内 ${uncovered} 无来源证明`,
    candidacy: {
      ranked: '候补',
      ineligible: '已暂停或信用不足',
      away: '未按时出块',
      signedTwice: '重复签名',
      inactive: '不活跃或受罚',
      tooLittleEnergy: '电量不足',
      notCounted: '尚未排名',
    },
  },
});

const EVERY_MS = 30_000;

export function Election() {
  const election = useTold('chain_election', {}, EVERY_MS).value?.value;
  if (election === undefined || election.next === null) return null;
  const say = words();
  return (
    <Section title={say.title}>
      <p class="quiet">{say.why}</p>
      <ul class="rows">
        {election.candidates.map(({ account, name, candidacy, term }) => (
          <li key={account}>
            <span>
              <bdi>{name}</bdi>
              {term && <span class="small quiet below">{say.term(energy(term.uncoveredWh))}</span>}
            </span>
            <span>{account === election.bookkeeper ? say.first : say.candidacy[candidacy]}</span>
          </li>
        ))}
      </ul>
      <p class="small quiet">{say.next(day(election.next))}</p>
    </Section>
  );
}
