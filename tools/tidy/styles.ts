// Keeps the styles of a view to that view: each selector in its style sheet needs a class that
// nothing else on the page uses or styles. Views embed each other's parts, so the scope is the
// folder of the source, not an element around the open view.
import { dirname } from 'node:path';
import type { Finding } from './finding.js';

export interface WebFile {
  readonly path: string;
  readonly text: string;
}

const findPage = (path: string): string =>
  /^web\/src\/(console|member|start|verifier|kit)\//.exec(path)?.[1] ?? 'household';

const listClasses = (selector: string): string[] => selector.match(/(?<=\.)[a-z][\w-]*/gi) ?? [];

function listSelectors(css: string): { selector: string; line: number }[] {
  const text = css.replace(/\/\*.*?\*\//gs, (comment) => comment.replace(/./g, ' '));
  return [...text.matchAll(/([^\s{};][^{};]*)\{/g)].flatMap(({ 1: head = '', index }) => {
    if (/^(@|from\b|to\b|\d)/.test(head)) return [];
    const line = text.slice(0, index).split('\n').length;
    return head.split(/,(?![^(]*\))/).map((one) => ({ selector: one.trim(), line }));
  });
}

/** Of a component, these are the words in the literals of its `class` attributes. */
function listNamedClasses({ path, text }: WebFile): string[] {
  if (path.endsWith('.css'))
    return listSelectors(text).flatMap(({ selector }) => listClasses(selector));
  return (text.match(/\bclass=("[^"]*"|\{([^{}]|\{[^{}]*\})*\})/g) ?? [])
    .flatMap((attribute) => attribute.match(/"[^"]*"|'[^']*'|`[^`]*`/g) ?? [])
    .flatMap((literal) => literal.match(/[\w-]+/g) ?? []);
}

/** `files` are the style sheets and components of web/src. */
export function findUnscopedStyles(files: readonly WebFile[]): Finding[] {
  const named = files.map((file) => ({ path: file.path, classes: listNamedClasses(file) }));
  const sheets = files.filter(({ path }) => /\/views\/.*\.css$/.test(path));
  return sheets.flatMap(({ path: file, text }) => {
    const others = named
      .filter(({ path }) => [findPage(file), 'kit'].includes(findPage(path)))
      .filter(({ path }) => !path.startsWith(`${dirname(file)}/`));
    const findUser = (name: string): string | undefined =>
      others.find(({ classes }) => classes.includes(name))?.path;
    return listSelectors(text).flatMap(({ selector, line }) => {
      const users = listClasses(selector.replace(/:(not|is|where)\([^)]*\)/g, '')).map(findUser);
      if (users.includes(undefined)) return [];
      const instead =
        `"${selector}" also reaches ${users[0] ?? 'other views'}; add a class that only this ` +
        'folder uses, or move the rule to a shared style sheet';
      return [{ file, line, rule: 'style scope', instead }];
    });
  });
}
