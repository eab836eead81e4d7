// A drawing as wide as its place: letters and lines keep their size on a phone.
import type { ComponentChildren, TargetedMouseEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Patterns } from './sources.js';

interface DrawingProps {
  /** What it shows, for who does not see it. */
  readonly label: string;
  /** px */
  readonly height: number;
  readonly draw: (width: number) => ComponentChildren;
  /** Part of the width at which somebody points, 0 to 1; undefined: nobody does any more. */
  readonly onPoint?: (part: number | undefined, width?: number) => void;
  readonly onTap?: (part: number) => void;
}

/** Until it is measured: that of a small phone. */
const FIRST_PX = 328;

export function Drawing({ label, height, draw, onPoint, onTap }: DrawingProps) {
  const place = useRef<HTMLDivElement>(null);
  const [width, measure] = useState(FIRST_PX);
  useLayoutEffect(() => {
    const { current } = place;
    if (current === null) return undefined;
    const look = (): void => measure(Math.max(FIRST_PX / 2, current.clientWidth));
    look();
    const observer = new ResizeObserver(look);
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  const findPart = ({ currentTarget, clientX }: TargetedMouseEvent<SVGSVGElement>): number => {
    const { left, width: wide } = currentTarget.getBoundingClientRect();
    return (clientX - left) / wide;
  };
  const point = (event: TargetedMouseEvent<SVGSVGElement>): void =>
    onPoint?.(findPart(event), width);
  const leave = (): void => onPoint?.(undefined);
  const events = onPoint && { onPointerMove: point, onPointerDown: point, onPointerLeave: leave };
  const tap = onTap && {
    onClick: (event: TargetedMouseEvent<SVGSVGElement>) => onTap(findPart(event)),
  };
  return (
    <div ref={place} class="drawing">
      <svg {...events} {...tap} width={width} height={height} role="img" aria-label={label}>
        <Patterns />
        {draw(width)}
      </svg>
    </div>
  );
}
