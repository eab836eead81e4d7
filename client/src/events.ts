// What the program of a home tells, and who listens: the log (diary.ts), the status, and whatever
// is to call a person. One place for agent, meter, nodes and money.

/** What stands until it is over. Whoever is to be called for it: home/src/alerts. */
export type ConditionName =
  | 'meterSilent'
  | 'balanceLow'
  | 'bondAtRisk'
  | 'noNode'
  | 'twoHeaders'
  | 'shorterChain'
  | 'unprovedHistory'
  | 'wrongBill'
  | 'uncheckedBills'
  | 'missingSignatures'
  | 'wrongRoster'
  | 'suspended'
  | 'notices';

/** How much it matters: of a day that went well people read the news alone. */
export type Weight = 'detail' | 'news' | 'warning';

export type HomeEvent =
  | {
      readonly kind: 'told';
      readonly weight: Weight;
      /** What it is about, in one word: market, meter, node, money, terms, program. */
      readonly about: string;
      readonly text: string;
    }
  | {
      readonly kind: 'condition';
      readonly name: ConditionName;
      readonly isOn: boolean;
      /** The condition may already stand, and `text` reports something new about it. */
      readonly isRenewed?: true;
      readonly text: string;
    };

/** Wall time as the log, the status and what they tell have it. */
export const timeText = (wallMs: number): string =>
  `${new Date(wallMs).toISOString().slice(0, 19)}Z`;

export type Listener = (event: HomeEvent) => void;

export class HomeEvents {
  readonly #listeners = new Set<Listener>();
  readonly #standing = new Map<ConditionName, string>();

  /** Gives the way to stop. Conditions that stand are told at once. */
  listen(listener: Listener): () => void {
    this.#listeners.add(listener);
    for (const [name, text] of this.#standing)
      listener({ kind: 'condition', name, isOn: true, text });
    return () => this.#listeners.delete(listener);
  }

  tell(weight: Weight, about: string, text: string): void {
    this.#emit({ kind: 'told', weight, about, text });
  }

  /** Told where it begins and where it ends; the same again, in whichever words, is no news. */
  condition(name: ConditionName, isOn: boolean, text = ''): void {
    const stood = this.#standing.get(name);
    if (isOn) this.#standing.set(name, text);
    else this.#standing.delete(name);
    if ((stood !== undefined) === isOn) return;
    // What is over is what stood, whatever its teller would say now.
    this.#emit({ kind: 'condition', name, isOn, text: stood ?? text });
  }

  /** Reports a condition even if it already stands. */
  renew(name: ConditionName, text: string): void {
    this.#standing.set(name, text);
    this.#emit({ kind: 'condition', name, isOn: true, text, isRenewed: true });
  }

  /** What stands, in words. */
  get standing(): ReadonlyMap<ConditionName, string> {
    return this.#standing;
  }

  #emit(event: HomeEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
