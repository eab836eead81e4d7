// A part of a view under its heading, with at most one thing to do beside it.
import type { ComponentChildren } from 'preact';

interface SectionProps {
  readonly title: string;
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
}

export const Section = ({ title, aside, children }: SectionProps) => (
  <section class="section">
    <header>
      <h2>{title}</h2>
      {aside}
    </header>
    {children}
  </section>
);
