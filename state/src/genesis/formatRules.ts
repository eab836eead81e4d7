// What the format of a genesis file changes in how it is read (core/rules): parameters that nothing
// reads yet are taken and named by format 1, and refused since, so that nobody relies on them.
import { supports, type Version } from '../../../core/src/rules.js';
import type { Fields } from './fields.js';

export class FormatRules {
  readonly version: Version;
  /** Paths of what was taken without an effect. */
  readonly idle: string[] = [];

  constructor(version: Version) {
    this.version = version;
  }

  /** For a field that is there although nothing reads it. */
  takeIdle(f: Fields, name: string): void {
    if (supports(this.version, 'refusesIdle'))
      f.refuse(name, 'this parameter has no effect: remove it');
    this.idle.push(f.at(name));
  }
}
