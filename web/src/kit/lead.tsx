// The one large thing of a view: a sentence with its figure. `{}` says where the figure stands in
// the words of each language.
import type { ComponentChildren } from 'preact';

interface LeadProps {
  /** As "{} better off today than with the grid alone". */
  readonly text: string;
  readonly children: ComponentChildren;
  /** The figure is words: they are set smaller. */
  readonly isWords?: boolean;
}

export function Lead({ text, children, isWords = false }: LeadProps) {
  const [before = '', after = ''] = text.split('{}');
  return (
    <h1 class={isWords ? 'lead words' : 'lead'}>
      {before}
      <strong>{children}</strong>
      {after}
    </h1>
  );
}
