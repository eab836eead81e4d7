// Whether another process has the key of this node, asked where the key should be listening: the
// address that genesis or the options give for it (consensus 8.3). Whoever copied the folder of a
// node that still runs is told before anything is signed.

export interface TwinNeeds {
  /** Shows the own key at an address; true where somebody there has the same. */
  readonly knock: (address: string) => Promise<boolean>;
  /** Where peers look for this key; undefined: nobody says. */
  readonly address: string | undefined;
  /** Where this process listens. */
  readonly listen: string;
  /** Another process showed the key here. */
  readonly onVisit: () => void;
}

/**
 * An address may lead back here, and then the visitor is this process: it has to have the chance
 * to read what it sent itself. Turns of the event loop: time also passes while it is busy.
 */
const TURNS = 20;
const TURN_MS = 10;

export class Twin {
  readonly #needs: TwinNeeds;
  #isAsking = false;
  #visits = 0;

  constructor(needs: TwinNeeds) {
    this.#needs = needs;
  }

  /** Somebody has proven to have the own key. */
  visited(): void {
    this.#visits++;
    if (!this.#isAsking) this.#needs.onVisit();
  }

  /** True only where another process answers with this key. */
  async isThere(): Promise<boolean> {
    const { knock, address, listen } = this.#needs;
    if (address === undefined || address === listen) return false;
    const before = this.#visits;
    this.#isAsking = true;
    const isSame = await knock(address);
    for (let turn = 0; isSame && this.#visits === before && turn < TURNS; turn++)
      await new Promise((resolve) => setTimeout(resolve, TURN_MS));
    this.#isAsking = false;
    return isSame && this.#visits === before;
  }
}
