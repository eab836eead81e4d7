// Predicts each number of a row from the rows before it. Writer and reader run the same predictor,
// so a column stores only which prediction was right, or by how much the best one missed. Stored
// archives depend on every line of this file: a change needs a new format.
import { ACCOUNT, AFTER, AFTER_ENTRY, BEFORE, type Cell, type Form, SUBJECT } from './form.js';

/** Exact predictions: the previous row's value, the account's own, and two known offsets. */
const [LAST, OWN, STEP, GAP] = [0, 1, 2, 3];
/** A difference follows: from zero, from the account's own value, or from the previous row's. */
const LITERAL = 4;
/** One of the account's recent amounts: itself, negated, or added to its own value. */
const RECENT = 7;
const RECENT_AMOUNTS = 32;
/** A smaller literal takes no more room than a reference to it. */
const MIN_RECENT = 16;
const NOBODY = -1;

class Account {
  readonly balances = [0, 0];
  readonly #amounts: number[] = new Array(RECENT_AMOUNTS).fill(0);
  #count = 0;

  remember(amount: number): void {
    this.#amounts[this.#count++ % RECENT_AMOUNTS] = amount;
  }

  recall(age: number): number {
    return this.#amounts[(this.#count - 1 - age) & (RECENT_AMOUNTS - 1)] as number;
  }
}

function keepChoice(cell: Cell, choice: number): number {
  cell.choice = choice;
  return choice;
}

export class Predictor {
  readonly #accounts = new Map<number, Account>();
  #form!: Form;
  #subject = NOBODY;
  #account = new Account();
  /** The row's other account, which will see the same amounts in its own row. */
  #partner: Account | undefined;
  /** The subject's previous row; the cells that are done already hold the new values. */
  #values: number[] = [];
  #before = 0;

  beginRow(form: Form): void {
    this.#form = form;
    this.#partner = undefined;
    this.#before = 0;
    this.#turnTo(NOBODY);
  }

  write(cell: Cell, index: number, value: number): void {
    const own = this.#findOwn(cell, index);
    const choice = this.#choose(cell, own, value);
    cell.choices.put(choice);
    if (choice >= LITERAL && choice < RECENT) {
      const miss = value - this.#predict(cell, own, choice);
      cell.lower.putCount(miss < 0 ? -2 * miss - 1 : 2 * miss, cell.upper);
      this.#remember(cell, choice === LITERAL + 1 ? miss : value);
    }
    this.#learn(cell, index, own, value);
  }

  read(cell: Cell, index: number): number {
    const own = this.#findOwn(cell, index);
    const choice = cell.choices.take();
    let value = this.#predict(cell, own, choice);
    if (choice >= LITERAL && choice < RECENT) {
      const count = cell.lower.takeCount(cell.upper);
      const miss = count % 2 === 1 ? -(count + 1) / 2 : count / 2;
      value += miss;
      this.#remember(cell, choice === LITERAL + 1 ? miss : value);
    }
    this.#learn(cell, index, own, value);
    return value;
  }

  /** For the subject: the account that followed the previous row's subject last time. */
  #findOwn({ role, balance, last }: Cell, index: number): number {
    const values = this.#values;
    if (role === SUBJECT) return this.#form.previous.get(last)?.[index] ?? 0;
    if (role === BEFORE) return this.#account.balances[balance] as number;
    if (role === AFTER) return values[index - 2] as number;
    if (role === AFTER_ENTRY) return (values[index - 2] as number) + (values[index - 5] as number);
    return values[index] as number;
  }

  #predict(cell: Cell, own: number, choice: number): number {
    if (choice === OWN || choice === LITERAL + 1) return own;
    if (choice === LAST || choice === LITERAL + 2) return cell.last;
    if (choice === STEP) return own + cell.step;
    if (choice === GAP) return this.#before + cell.gap;
    if (choice === LITERAL) return 0;
    const amount = this.#account.recall(Math.floor((choice - RECENT) / 3));
    const use = (choice - RECENT) % 3;
    return use === 0 ? amount : use === 1 ? 0 - amount : own + amount;
  }

  /** The last choice comes first, because a column of equal choices compresses to nothing. */
  #choose(cell: Cell, own: number, value: number): number {
    if (this.#predict(cell, own, cell.choice) === value) return cell.choice;
    if (value === own) return keepChoice(cell, OWN);
    if (value === cell.last) return keepChoice(cell, LAST);
    if (value === own + cell.step) return keepChoice(cell, STEP);
    if (value === this.#before + cell.gap) return keepChoice(cell, GAP);
    if (cell.role !== SUBJECT && Math.abs(value) >= MIN_RECENT)
      for (let age = 0; age < RECENT_AMOUNTS; age++) {
        const amount = this.#account.recall(age);
        const use = value === amount ? 0 : value === -amount ? 1 : value === own + amount ? 2 : -1;
        if (use >= 0) return keepChoice(cell, RECENT + 3 * age + use);
      }
    const { costs } = cell;
    let best = 0;
    for (let i = 0; i < 3; i++) {
      const miss = Math.min(2 ** 31, Math.abs(value - this.#predict(cell, own, LITERAL + i)));
      costs[i] = 0.8 * (costs[i] as number) + 32 - Math.clz32(miss);
      if ((costs[i] as number) < (costs[best] as number)) best = i;
    }
    return LITERAL + best;
  }

  #remember(cell: Cell, amount: number): void {
    if (cell.role === SUBJECT || Math.abs(amount) < MIN_RECENT) return;
    this.#account.remember(Math.abs(amount));
    this.#partner?.remember(Math.abs(amount));
  }

  #learn(cell: Cell, index: number, own: number, value: number): void {
    const { role, last } = cell;
    cell.step = value - own;
    cell.gap = value - this.#before;
    cell.last = value;
    this.#before = value;
    if (role === SUBJECT) {
      const earlier = value === last ? undefined : this.#form.previous.get(last);
      if (earlier !== undefined) earlier[index] = value;
      this.#turnTo(value);
      return;
    }
    this.#values[index] = value;
    // Other lines state balances that the entries after them lead to.
    if (role === BEFORE || role === AFTER_ENTRY) this.#account.balances[cell.balance] = value;
    else if (cell.type === ACCOUNT) {
      this.#partner = this.#findAccount(value);
      if (value !== last) this.#partner.remember(this.#subject);
    }
  }

  #turnTo(subject: number): void {
    const { previous, cells } = this.#form;
    let values = previous.get(subject);
    if (values === undefined) {
      values = new Array<number>(cells.length).fill(0);
      previous.set(subject, values);
    }
    this.#subject = subject;
    this.#values = values;
    this.#account = this.#findAccount(subject);
  }

  #findAccount(number: number): Account {
    let account = this.#accounts.get(number);
    if (account === undefined) {
      account = new Account();
      this.#accounts.set(number, account);
    }
    return account;
  }
}
