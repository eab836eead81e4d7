// Where energy comes from and goes to: one colour each, the same on every view. Readers who cannot
// tell the colours apart switch patterns on in the settings.
import { signal } from '@preact/signals';
import { kitPart } from '../../../messages/generated/kit.js';
import { selectWords } from '../show/language.js';
import { keep, kept } from '../source/kept.js';
import { type Source, SOURCES } from './energyBars.js';

export { type Source, SOURCES };

export const sourceNames = selectWords(kitPart, 'sources');

const SETTING = 'busbar.patterns';

export const hasPatterns = signal(kept(SETTING) !== null);

export function choosePatterns(isOn: boolean): void {
  keep(SETTING, isOn ? 'on' : null);
  hasPatterns.value = isOn;
}

const MARKS: Readonly<Record<Source, string>> = {
  roof: '',
  battery: 'M0 4H8',
  neighbours: 'M0 8L8 0',
  grid: 'M4 0V8M0 4H8',
  unsettled: 'M4 0V8',
};

/** Once in each drawing that is filled with `paintOf`. */
export const Patterns = () =>
  hasPatterns.value ? (
    <defs>
      {SOURCES.map((source) => (
        <pattern
          key={source}
          id={`of-${source}`}
          width="8"
          height="8"
          patternUnits="userSpaceOnUse"
        >
          <rect width="8" height="8" fill={`var(--${source})`} />
          <path d={MARKS[source]} stroke="var(--ground)" stroke-opacity="0.6" stroke-width="1.5" />
        </pattern>
      ))}
    </defs>
  ) : null;

export const paintOf = (source: Source): string =>
  hasPatterns.value ? `url(#of-${source})` : `var(--${source})`;

/** What went to neighbours has the roof's colour. Both kinds of given energy are striped. */
export const GivenPatterns = () => (
  <defs>
    {SOURCES.map((source) => (
      <pattern key={source} id={`to-${source}`} width="6" height="6" patternUnits="userSpaceOnUse">
        <rect
          width="6"
          height="6"
          fill={`var(--${source === 'neighbours' ? 'roof' : source})`}
          opacity={source === 'grid' ? 0.5 : 1}
        />
        <path d="M-1 5L1 7M0 0L6 6M5 -1L7 1" stroke="var(--ground)" stroke-opacity="0.7" />
      </pattern>
    ))}
  </defs>
);

export const paintGiven = (source: Source): string => `url(#to-${source})`;

interface SwatchProps {
  readonly of: Source;
  readonly isGiven?: boolean | undefined;
}

export const Swatch = ({ of, isGiven }: SwatchProps) => (
  <svg class="swatch" aria-hidden="true">
    <rect width="12" height="12" fill={isGiven ? paintGiven(of) : paintOf(of)} />
  </svg>
);
