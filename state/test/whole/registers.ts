// The test's own record of what each meter counted, kept from the accepted transactions: readings,
// rollovers, exchanges, corrections, and the start and end of a binding.
import { keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { TxOf } from '../../../core/src/tx.js';
import { marketOf } from '../../src/chain.js';
import { ACCOUNTS, METERS } from '../../src/schema.js';
import type { World } from '../../src/world.js';
import { ensure } from './history.js';
import type { Observed, ObservedReceipt } from './observed.js';

export interface Energy {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

/** Counted registers at the end of a period. */
export interface Reading extends Energy {
  readonly endMs: bigint;
  /** Time of the block that accepted or last corrected it. */
  readonly acceptedMs: bigint;
}

/** One meter of one home, from `bindMeter` to `unbindMeter`, across exchanges. */
export interface Binding {
  readonly home: AccountId;
  readonly meter: string;
  readonly readings: Map<bigint, Reading>;
  /** Every market that it was enrolled in, the present one last. */
  readonly markets: Set<string>;
  /**
   * Where the periods of two markets share no boundary, the time from the old market's last period
   * to the new market's first belongs to the bill of that first period.
   */
  readonly handovers: { readonly startMs: bigint; readonly endMs: bigint }[];
  /** No market may bill it before this time; undefined: it has not been in a market. */
  fromMs: bigint | undefined;
  untilMs: bigint | undefined;
  /** Time of its newest registers, and what the display showed and the ledger counted then. */
  newest: { readonly atMs: bigint; readonly shown: Energy; readonly counted: Energy };
  wrapWh: bigint;
  isJustExchanged: boolean;
}

const combine = (a: Energy, b: Energy, join: (a: bigint, b: bigint) => bigint): Energy => ({
  importWh: join(a.importWh, b.importWh),
  exportWh: join(a.exportWh, b.exportWh),
});

export const addEnergy = (a: Energy, b: Energy): Energy => combine(a, b, (x, y) => x + y);
export const subtractEnergy = (a: Energy, b: Energy): Energy => combine(a, b, (x, y) => x - y);

export class RegisterLedger {
  /** Oldest first. */
  readonly bindings: Binding[] = [];
  /** The newest binding of each home and of each meter account. */
  readonly #current = new Map<string, Binding>();

  constructor(genesis: World, timeMs: bigint) {
    for (const { value } of genesis.entries(METERS))
      this.#bind(genesis, { ...value, acceptedMs: timeMs });
  }

  #bind(
    world: World,
    bound: Energy & { participant: AccountId; market: string; acceptedMs: bigint },
  ): void {
    const { participant: home, market, importWh, exportWh, acceptedMs } = bound;
    const meter = world.get(ACCOUNTS, home)?.partner;
    // The chain chooses the first period, and no receipt reports it.
    const atMs = meter && world.get(METERS, meter)?.endMs;
    ensure(
      meter !== undefined && atMs !== undefined,
      'meters',
      () => 'a bound meter has no record',
    );
    const shown = { importWh, exportWh };
    const hasMarket = market !== '';
    const binding: Binding = {
      home,
      meter: keyText(meter),
      readings: new Map(hasMarket ? [[atMs, { ...shown, endMs: atMs, acceptedMs }]] : []),
      markets: new Set(hasMarket ? [market] : []),
      fromMs: hasMarket ? atMs : undefined,
      untilMs: undefined,
      handovers: [],
      newest: { atMs, shown, counted: shown },
      wrapWh: 0n,
      isJustExchanged: false,
    };
    this.bindings.push(binding);
    this.#current.set(keyText(home), binding).set(binding.meter, binding);
  }

  #find(account: AccountId): Binding {
    const binding = this.#current.get(keyText(account));
    ensure(
      binding !== undefined,
      'meters',
      () => 'a transaction about a meter that was never bound',
    );
    return binding;
  }

  /** Counts up to what the display shows now; a register that fell has rolled over. */
  #count(binding: Binding, atMs: bigint, shown: Energy): void {
    const { newest, wrapWh } = binding;
    const advance = combine(newest.shown, shown, (was, is) => is - was + (is < was ? wrapWh : 0n));
    binding.newest = { atMs, shown, counted: addEnergy(newest.counted, advance) };
    binding.isJustExchanged = false;
  }

  #keepReading({ readings, newest }: Binding, acceptedMs: bigint): void {
    readings.set(newest.atMs, { ...newest.counted, endMs: newest.atMs, acceptedMs });
  }

  #correct({ body }: TxOf<'correct'>, acceptedMs: bigint): void {
    const { meter, endMs, importWh, exportWh } = body;
    const own = this.bindings.filter((one) => one.meter === keyText(meter));
    const binding =
      own.find(({ untilMs }) => untilMs === undefined || endMs <= untilMs) ?? this.#find(meter);
    const counted = { importWh, exportWh };
    binding.readings.set(endMs, { ...counted, endMs, acceptedMs });
    const { newest, isJustExchanged } = binding;
    if (newest.atMs !== endMs) return;
    // The correction says what the display really showed, unless that display has been removed.
    const shown = isJustExchanged
      ? newest.shown
      : addEnergy(newest.shown, subtractEnergy(counted, newest.counted));
    binding.newest = { atMs: endMs, shown, counted };
  }

  #move({ sender, body }: TxOf<'enrol'>, { world, chain, timeMs }: Observed): void {
    const binding = this.#find(sender);
    // The household has only named its bus (consensus 8.5s).
    if ([...binding.markets].at(-1) === body.market) return;
    binding.markets.delete(body.market);
    binding.markets.add(body.market);
    binding.fromMs ??= timeMs;
    const meterId = world.get(ACCOUNTS, sender)?.partner;
    const meter = meterId && world.get(METERS, meterId);
    const [from, to] = [meter?.previousMarket, meter?.market].map((id) =>
      marketOf(chain, id ?? ''),
    );
    if (meter === undefined || from === undefined || to === undefined) return;
    const endMs = meter.fromPeriod * to.periodMs;
    binding.handovers.push({ startMs: endMs - (endMs % from.periodMs), endMs });
  }

  follow({ tx, lines }: ObservedReceipt, block: Observed): void {
    const { world, timeMs } = block;
    const periodEnds = lines.flatMap(({ kind, fields }) =>
      kind === 'reading' ? [fields.endMs as bigint] : [],
    );
    if (tx?.kind === 'bindMeter' || tx?.kind === 'bindHashedMeter')
      this.#bind(world, { ...tx.body, acceptedMs: timeMs });
    if (tx?.kind === 'correct') this.#correct(tx, timeMs);
    if (tx?.kind === 'describeMeter') this.#find(tx.body.participant).wrapWh = tx.body.wrapWh;
    if (tx?.kind === 'enrol') this.#move(tx, block);
    if (tx?.kind === 'reading') {
      const binding = this.#find(tx.sender);
      this.#count(binding, tx.body.endMs, tx.body);
      this.#keepReading(binding, timeMs);
    }
    if (tx?.kind === 'readings') {
      const { meters, endMs, importWh, exportWh } = tx.body;
      const refused = lines.filter(({ kind }) => kind === 'refusedReading');
      for (const [row, meter] of meters.entries()) {
        if (refused.some(({ fields }) => fields.row === row)) continue;
        const binding = this.#find(meter);
        this.#count(binding, endMs, {
          importWh: importWh[row] ?? 0n,
          exportWh: exportWh[row] ?? 0n,
        });
        this.#keepReading(binding, timeMs);
      }
    }
    if (tx?.kind === 'unbindMeter') {
      const binding = this.#find(tx.body.participant);
      for (const endMs of periodEnds) {
        this.#count(binding, endMs, tx.body);
        this.#keepReading(binding, timeMs);
      }
      binding.untilMs = periodEnds.at(-1) ?? timeMs;
    }
    if (tx?.kind === 'replaceMeter') {
      const { participant, atMs, wrapWh, ...body } = tx.body;
      const binding = this.#find(participant);
      this.#count(binding, atMs, { importWh: body.finalImportWh, exportWh: body.finalExportWh });
      if (periodEnds.length > 0) this.#keepReading(binding, timeMs);
      const shown = { importWh: body.firstImportWh, exportWh: body.firstExportWh };
      Object.assign(binding, {
        newest: { ...binding.newest, shown },
        wrapWh,
        isJustExchanged: true,
      });
    }
  }
}
