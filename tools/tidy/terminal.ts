// Keeps the terminal out of the packages that the console and browsers run too: they return data,
// and `cli` prints it or asks the user.
import type { Finding } from './finding.js';
import { lineAt, type Source } from './source.js';

const SILENT = /^(bills|formats|operator|community|launcher)\/src\//;

const TERMINAL = new RegExp(
  [
    /\bprocess\.std(in|out|err)\b/,
    /(?<![.\w])console\.(log|info|warn|error)\b/,
    /\b(print(Json|Line|Picture|Diagnostic|Found|Table)|submitAndPrint)\(/,
    /\b(askLine|askSecret|confirmed)\(/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

export function findTerminalUse(source: Source): readonly Finding[] {
  if (!SILENT.test(source.path)) return [];
  return [...source.code.matchAll(TERMINAL)].map(({ index }) => ({
    file: source.path,
    line: lineAt(source, index),
    rule: 'terminal',
    instead: 'return data or report an event, and print or prompt in cli',
  }));
}
