// Runs the commands of an OpenDSS script as far as they describe a circuit: which elements there
// are and what is set of each. What the settings mean is decided in circuit.ts and its readers.
import { dirname, resolve } from 'node:path';
import { MAX_DSS_DEPTH, MAX_DSS_ELEMENTS, MAX_DSS_SETTINGS } from '../../../../core/src/limits.js';
import type { Script } from '../feeder.js';
import { malformed, type Place, refuse, unsupported } from '../network.js';
import { type Element, NO, only, refuseSetting, type Setting } from './element.js';
import { Files, linesOf, located } from './files.js';
import { COMMANDS, IDLE_KINDS, OPTIONS, PROPERTIES } from './vocabulary.js';
import { completed, type Given, isYes, numberOf, positiveOf, type Word, wordsOf } from './words.js';

const NAMES_KIND: Readonly<Record<string, string>> = {
  linecode: 'linecode',
  daily: 'loadshape',
  yearly: 'loadshape',
};
export const SOURCE = 'vsource.source';

export class Interpreter {
  /** By kind.name, in the order of the script. */
  readonly elements = new Map<string, Element>();
  readonly files = new Files();
  hertz = 60;
  loadFactor = 1;
  readonly #reading: string[] = [];
  #folder = '.';
  #active: Element | undefined;
  #settings = 0;

  /** Throws FEEDER_UNSUPPORTED, FILE_FORMAT, NOT_FOUND, TOO_LARGE. */
  run({ path, text }: Script, from?: Place): void {
    const lines = linesOf(text ?? this.files.read(path, from));
    this.#reading.push(resolve(path));
    this.#folder = dirname(path);
    let isComment = false;
    for (const [i, line] of lines.entries()) {
      isComment ||= line.trimStart().startsWith('/*');
      // Scripts write ~kW=1 as well.
      if (!isComment) this.#line(wordsOf(line.replace(/^\s*~/, '~ ')), { file: path, line: i + 1 });
      else if (line.includes('*/')) isComment = false;
    }
    this.#reading.pop();
  }

  #line([first, ...rest]: readonly Word[], place: Place): void {
    if (first === undefined) return;
    if (first.name !== undefined) {
      // Line.L1.Length=3, or Length=3 of the last element.
      const dot = first.name.lastIndexOf('.');
      if (dot >= 0) this.#active = this.#find(first.name.slice(0, dot), place);
      this.#edit([{ name: first.name.slice(dot + 1), value: first.value }, ...rest], place);
      return;
    }
    const command = completed(first.value.toLowerCase(), COMMANDS.all) ?? first.value;
    if (!COMMANDS.idle.has(command)) this.#command(command, rest, place);
  }

  #command(command: string, words: readonly Word[], place: Place): void {
    const [object, rest] = [words[0]?.value ?? '', words.slice(1)];
    switch (command) {
      case 'new':
        this.#active = this.#create(object, place);
        return this.#edit(rest, place);
      case 'edit':
      case 'select':
        this.#active = this.#find(object, place);
        return this.#edit(command === 'edit' ? rest : [], place);
      case 'more':
      case 'm':
      case '~':
        return this.#edit(words, place);
      case 'batchedit':
        return this.#editAll(object, rest, place);
      case 'enable':
      case 'disable': {
        const enabled = [{ name: 'enabled', value: command === 'enable' ? 'yes' : 'no' }];
        if (object.endsWith('.*')) return this.#editAll(object.replace('*', '.*'), enabled, place);
        this.#active = this.#find(object, place);
        return this.#edit(enabled, place);
      }
      case 'open':
      case 'close':
        return switchOver(this.#find(object, place), { isOpen: command === 'open', rest }, place);
      case 'redirect':
      case 'compile':
        return this.#redirect(object, command === 'compile', place);
      case 'cd':
        return this.#option({ name: 'datapath', value: object, place });
      case 'set':
      case 'solve':
        for (const { name = '', value } of words) this.#option({ name, value, place });
        return;
      case 'clear':
      case 'clearall':
        this.elements.clear();
        this.#active = undefined;
        this.loadFactor = 1;
        return;
      default:
        unsupported(place, `the command ${command}`);
    }
  }

  /** Compile stays in the folder of its file; Redirect comes back. */
  #redirect(name: string, stays: boolean, place: Place): void {
    const [folder, path] = [this.#folder, located(this.#folder, name)];
    if (this.#reading.includes(resolve(path))) malformed(place, `${path} redirects to itself`);
    if (this.#reading.length > MAX_DSS_DEPTH)
      refuse('TOO_LARGE', place, `more than ${MAX_DSS_DEPTH} nested redirects`);
    this.run({ path }, place);
    this.#folder = stays ? dirname(path) : folder;
  }

  #option(given: Given): void {
    const name = completed(given.name, OPTIONS.all) ?? '';
    if (OPTIONS.idle.has(name)) return;
    if (name === 'datapath') this.#folder = located(this.#folder, given.value);
    else if (name === 'loadmult') this.loadFactor = numberOf(given);
    else if (name === 'defaultbasefrequency' && this.elements.size === 0)
      this.hertz = positiveOf(given);
    else if (name.endsWith('frequency')) only(this.hertz)(given);
    else (USUAL_OPTIONS[name] ?? refuseSetting)(given);
  }

  #create(object: string, at: Place): Element {
    const place = { file: at.file, line: at.line, element: object };
    const id = /^circuit\./i.test(object) ? SOURCE : object.toLowerCase();
    const dot = id.indexOf('.');
    if (dot < 1 || dot === id.length - 1)
      malformed(at, `New ${object}: expected a name such as Line.L1`);
    const [kind, name] = [id.slice(0, dot), id.slice(dot + 1)];
    const before = this.elements.get(id)?.place;
    if (before !== undefined && !IDLE_KINDS.has(kind))
      malformed(place, `the element is already defined at ${before.file}:${before.line}`);
    if (this.elements.size >= MAX_DSS_ELEMENTS)
      refuse('TOO_LARGE', place, `more than ${MAX_DSS_ELEMENTS} elements`);
    const element = { kind, name, place, edits: [], open: new Set<number>(), isEnabled: true };
    this.elements.set(id, element);
    return element;
  }

  #find(object: string, place: Place): Element {
    const id = /^circuit\./i.test(object) ? SOURCE : object.toLowerCase();
    const found = this.elements.get(id.includes('.') ? id : `${this.#active?.kind}.${id}`);
    return found ?? malformed(place, `there is no ${object} before this line`);
  }

  #editAll(object: string, words: readonly Word[], place: Place): void {
    const dot = object.indexOf('.');
    const kind = object.slice(0, Math.max(0, dot)).toLowerCase();
    let pattern: RegExp;
    try {
      pattern = new RegExp(object.slice(dot + 1), 'i');
    } catch {
      malformed(place, `${object}: expected a kind and a regular expression, such as Load..*`);
    }
    if (dot < 1) malformed(place, `${object}: expected a kind and a pattern, such as Load..*`);
    for (const element of this.elements.values())
      if (element.kind === kind) {
        // A line that goes on is about the last of the kind, whether that fits or not.
        this.#active = element;
        if (pattern.test(element.name)) this.#edit(words, place);
      }
  }

  #edit(words: readonly Word[], at: Place): void {
    const element =
      this.#active ?? malformed(at, 'there is no element before this line to continue');
    const place = { file: at.file, line: at.line, element: element.place.element };
    const names = PROPERTIES.get(element.kind);
    const edit: Setting[] = [];
    let index = -1;
    for (const { name: written, value } of words) {
      if (names === undefined) {
        if (written === 'enabled') element.isEnabled = isYes({ name: written, value, place });
        continue;
      }
      const name = written === undefined ? names.all[index + 1] : completed(written, names.all);
      if (name === undefined) unsupported(place, `the unknown property ${written ?? value}`);
      index = names.all.indexOf(name);
      if (value === '' || names.idle.has(name)) continue;
      if (name === 'enabled') element.isEnabled = isYes({ name, value, place });
      else if (name === 'like') this.#copy(element, edit.splice(0), { name, value, place });
      else edit.push(this.#setting({ name, value, place }));
    }
    element.edits.push(edit);
    this.#count(edit.length + 1, place);
  }

  #setting({ name, value, place }: Given): Setting {
    const kind = NAMES_KIND[name];
    const isNone = kind === undefined || (kind === 'loadshape' && /^none$/i.test(value));
    const element = isNone ? undefined : this.#find(`${kind}.${value}`, place);
    const named = element && { element, edits: element.edits.length };
    return { name, value, place, folder: this.#folder, named };
  }

  /**
   * like= takes the place of all that was set before, but for the buses. It stays behind the copy
   * as a setting: OpenDSS leaves out some properties of each kind, and their readers do so there.
   */
  #copy(element: Element, pending: readonly Setting[], given: Given): void {
    const { value, place } = given;
    const isBus = ({ name }: Setting): boolean => name.startsWith('bus');
    const { edits } = this.#find(`${element.kind}.${value}`, place);
    const copied = edits.map((edit) => edit.filter((setting) => !isBus(setting)));
    const own = [...element.edits.flat(), ...pending].filter(isBus);
    if (element.kind === 'transformer' && own.length > 0)
      unsupported(place, 'like= after the buses of a transformer');
    element.edits.length = 0;
    element.isEnabled = true;
    for (const edit of [...copied, [this.#setting(given), ...own]]) element.edits.push(edit);
    this.#count(copied.length + copied.flat().length, place);
  }

  #count(settings: number, place: Place): void {
    this.#settings += settings;
    if (this.#settings > MAX_DSS_SETTINGS)
      refuse('TOO_LARGE', place, `more than ${MAX_DSS_SETTINGS} properties are set`);
  }
}

const USUAL_OPTIONS: Readonly<Record<string, (given: Given) => void>> = {
  // Loads grow from the second year on.
  year: only(/^[01]$/),
  loadmodel: only(/^p/i),
  genmult: only(1),
  cktmodel: only(/^m/i),
  allowduplicates: only(NO),
};

function switchOver(
  element: Element,
  { isOpen, rest }: { isOpen: boolean; rest: readonly Word[] },
  at: Place,
): void {
  const place = { ...at, element: element.place.element };
  const [terminal = 1, conductor = 0] = rest.map(({ name = 'terminal', value }) =>
    numberOf({ name, value, place }),
  );
  if (conductor !== 0) unsupported(place, 'single conductors that are opened or closed');
  if (element.kind !== 'line') unsupported(place, 'Open and Close of anything but a line');
  if (terminal !== 1 && terminal !== 2) malformed(place, 'a line has only the terminals 1 and 2');
  if (isOpen) element.open.add(terminal);
  else element.open.delete(terminal);
}
