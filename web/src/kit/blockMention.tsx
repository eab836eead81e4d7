// A mention of a block in the web UI. It leads to the explorer if the reader may open that.
import type { ComponentChildren, JSX } from 'preact';
import { hrefOf } from '../source/route.js';
import { who } from '../source/who.js';

interface Props {
  readonly height: string | number;
  readonly children: ComponentChildren;
}

export const BlockMention = ({ height, children }: Props): JSX.Element =>
  who.value?.mayOversee ? (
    <a href={hrefOf('explorer', ['block', String(height)])}>{children}</a>
  ) : (
    <span>{children}</span>
  );
