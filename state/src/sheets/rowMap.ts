// A map from the numbers of rows to objects. It is an array for each page, so a lookup hashes
// nothing, and the rows come out in ascending order without a sort.
import { PAGE_LEVELS, PAGE_ROWS } from './page.js';

export class RowMap<T extends object> {
  size = 0;
  readonly #pages: ((T | undefined)[] | undefined)[] = [];

  get(number: number): T | undefined {
    const page = number >> PAGE_LEVELS;
    return page < this.#pages.length ? this.#pages[page]?.[number % PAGE_ROWS] : undefined;
  }

  /** undefined removes the row. */
  set(number: number, value: T | undefined): void {
    const page = number >> PAGE_LEVELS;
    while (this.#pages.length <= page) this.#pages.push(undefined);
    this.#pages[page] ??= new Array<T | undefined>(PAGE_ROWS).fill(undefined);
    const slots = this.#pages[page];
    const slot = number % PAGE_ROWS;
    this.size += (value === undefined ? 0 : 1) - (slots[slot] === undefined ? 0 : 1);
    slots[slot] = value;
  }

  /** By ascending number. */
  forEach(visit: (value: T, number: number) => void): void {
    for (let page = 0; page < this.#pages.length; page++) {
      const slots = this.#pages[page];
      for (let slot = 0; slots !== undefined && slot < PAGE_ROWS; slot++) {
        const value = slots[slot];
        if (value !== undefined) visit(value, page * PAGE_ROWS + slot);
      }
    }
  }

  clear(): void {
    this.#pages.length = 0;
    this.size = 0;
  }
}
