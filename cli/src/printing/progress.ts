// Reports long work on stderr, and says nothing during short work.
import { printDiagnostic } from '../../../platform/src/print.js';

const PROGRESS_MS = 2000;

export function createProgressPrinter(): (text: string) => void {
  let printedMs = performance.now();
  return (text) => {
    if (performance.now() - printedMs < PROGRESS_MS) return;
    printedMs = performance.now();
    printDiagnostic(text);
  };
}
