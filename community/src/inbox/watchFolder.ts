// `busbar import --watch`: a local folder as a source of meter data, with the command's options.
// Its marks last only as long as the command, so each start reports every file.
import { resolve } from 'node:path';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { createReport, type ImportOptions, type ImportReport } from '../importing/importData.js';
import { Importer } from '../importing/importer.js';
import { handOverRegister, type Register } from '../register/database.js';
import { deliverSettled, type FolderFile, selectUnmarked } from './folderFiles.js';
import { hashAnswers, Intake } from './intake.js';
import { openLocalFolder } from './localFolder.js';

export class FolderWatcher {
  readonly #path: string;
  readonly #marks = new Map<string, string>();
  /** The marks of files that are read again when a point, a profile or a setting changes. */
  readonly #incomplete = new Set<string>();
  #answers = '';
  #previous: readonly FolderFile[] = [];

  constructor(folder: string) {
    this.#path = resolve(folder);
  }

  /** Imports new files that are unchanged since the previous call; undefined if there are none. */
  async poll(register: Register, options: ImportOptions): Promise<ImportReport | undefined> {
    const folder = openLocalFolder(this.#path, MAX_INTERVAL_FILE_BYTES);
    const [answers, earlier] = [hashAnswers(register), this.#previous];
    if (answers !== this.#answers) for (const key of this.#incomplete) this.#marks.delete(key);
    this.#answers = answers;
    this.#previous = await folder.list();
    const filled = this.#previous.filter(({ size, fault }) => size > 0 || fault);
    const unmarked = selectUnmarked(filled, (key) => this.#marks.get(key));
    let current = '';
    const importer = new Importer(register, [], { ...options, isWatched: true });
    const intake = new Intake(register, {
      source: 0,
      origin: this.#path,
      onIncomplete: () => this.#incomplete.add(current),
      chain: undefined,
      onSkipped: (name, error) => importer.record({ name, error, isTable: false }),
      readMeters(file, answers) {
        const outcome = importer.attempt(file, answers);
        if (!answers?.isPreview) importer.record(outcome);
        return outcome;
      },
    });
    for await (const { files, mark } of deliverSettled(folder, earlier, unmarked)) {
      current = mark.key;
      this.#incomplete.delete(current);
      for (const file of files) intake.take(file);
      this.#marks.set(mark.key, mark.value);
    }
    if (Object.values(importer.files).every(({ length }) => length === 0)) return undefined;
    const report = createReport(register, importer.finish(), options);
    handOverRegister(register.dir);
    return report;
  }
}
