// The options that say where an experiment writes its results.
import type { Command } from 'commander';

/** `folder`: where the files go unless --out says otherwise. */
export const addResultOptions = (command: Command, folder: string): Command =>
  command
    .option('--out <dir>', 'folder for the plots, the CSV files and a page with both', folder)
    .option('--json', 'one JSON document on stdout');
