// Energy to come as one band: what is promised, what stands in a market, what is free.
import { Drawing } from '../../kit/drawing.js';
import { paintOf, type Source } from '../../kit/sources.js';
import { energy } from '../../show/numbers.js';
import { type Parts, sumOfParts } from './standing.js';

interface BandProps {
  readonly title: string;
  readonly of: Parts;
  /** In the order of `Parts`. */
  readonly names: readonly [string, string, string];
  /** Where the free part comes from or will come from. */
  readonly rest: Source;
}

/** px */
const HIGH = 24;
const GAP = 2;
const BELOW = 8;

export function Band({ title, of, names, rest }: BandProps) {
  const whole = sumOfParts(of);
  const parts = [
    { wh: of.promised, fill: paintOf('neighbours'), opacity: 1 },
    { wh: of.open, fill: paintOf('neighbours'), opacity: 0.4 },
    { wh: of.free, fill: paintOf(rest), opacity: 0.4 },
  ].map((part, i) => ({ ...part, name: names[i] as string }));
  const shown = parts.filter(({ wh }) => wh > 0);
  const label = parts.map(({ name, wh }) => `${name} ${energy(wh)}`).join(', ');
  return (
    <figure class="field">
      <figcaption class="small quiet">{title}</figcaption>
      <Drawing
        label={`${title}: ${label}`}
        height={HIGH + BELOW}
        draw={(width) => {
          let x = 0;
          return shown.map(({ name, wh, fill, opacity }) => {
            const wide = (wh / whole) * width;
            x += wide;
            return (
              <rect
                key={name}
                {...{ fill, opacity, height: HIGH, x: x - wide }}
                width={Math.max(1, wide - GAP)}
                rx="3"
              />
            );
          });
        }}
      />
      <p class="small readout">
        {parts.map(({ name, wh, fill, opacity }) => (
          <span key={name} class={wh > 0 ? undefined : 'quiet'}>
            <svg class="swatch" aria-hidden="true">
              <rect width="12" height="12" rx="3" {...{ fill, opacity }} />
            </svg>
            {name} <b>{energy(wh)}</b>
          </span>
        ))}
      </p>
    </figure>
  );
}
