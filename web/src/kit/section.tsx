// A part of a view under its heading, with at most one thing to do beside it.
import type { ComponentChildren } from 'preact';

interface SectionProps {
  readonly title: string;
  readonly aside?: ComponentChildren;
  /** On a wide screen it takes both columns. */
  readonly isWide?: boolean;
  readonly children: ComponentChildren;
}

export const Section = ({ title, aside, isWide, children }: SectionProps) => (
  <section class={isWide ? 'section wide' : 'section'}>
    <header>
      <h2>{title}</h2>
      {aside}
    </header>
    {children}
  </section>
);
