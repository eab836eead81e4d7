// Where energy comes from and goes to: one colour and one pattern each, the same on every view.
import { wordsOf } from '../show/language.js';

export const SOURCES = ['roof', 'battery', 'neighbours', 'grid'] as const;
export type Source = (typeof SOURCES)[number];

export const sourceNames = wordsOf<Readonly<Record<Source | 'home', string>>>({
  en: { roof: 'Roof', battery: 'Battery', neighbours: 'Neighbours', grid: 'Grid', home: 'Home' },
  zh: { roof: '屋顶', battery: '电池', neighbours: '邻居', grid: '电网', home: '家' },
  de: { roof: 'Dach', battery: 'Batterie', neighbours: 'Nachbarn', grid: 'Netz', home: 'Haus' },
});

/** Textures for who does not see the colours apart. */
const MARKS: Readonly<Record<Source, string>> = {
  roof: '',
  battery: 'M0 4H8',
  neighbours: 'M0 8L8 0',
  grid: 'M4 0V8M0 4H8',
};

/** Once in each drawing, before it is filled with `fillOf`. */
export const Patterns = () => (
  <defs>
    {SOURCES.map((source) => (
      <pattern key={source} id={`of-${source}`} width="8" height="8" patternUnits="userSpaceOnUse">
        <rect width="8" height="8" fill={`var(--${source})`} />
        <path d={MARKS[source]} stroke="var(--ground)" stroke-opacity="0.35" stroke-width="1.5" />
      </pattern>
    ))}
    {SOURCES.map((source) => (
      <pattern
        key={source}
        id={`plan-${source}`}
        width="4"
        height="4"
        patternUnits="userSpaceOnUse"
      >
        <path d="M-1 1L1 -1M0 4L4 0M3 5L5 3" stroke={`var(--${source})`} stroke-width="1.2" />
      </pattern>
    ))}
  </defs>
);

/** Hatched where it is only planned. */
export const paintOf = (source: Source, isPlanned = false): string =>
  `url(#${isPlanned ? 'plan' : 'of'}-${source})`;

export const Swatch = ({ of }: { readonly of: Source }) => <i class={`swatch ${of}`} />;
