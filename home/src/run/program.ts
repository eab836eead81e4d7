// The program of a household: the one place that knows all its parts. It reads the folder, opens
// links and meter, and takes turns until it is closed.
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Countersigner } from '../../../client/src/confirm/countersigner.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type Cancel, type Clock, systemClock } from '../../../rpc/src/client/clock.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { type RunningAlerts, startAlerts } from '../alerts/alerts.js';
import { findInvoicedMarket } from '../money/invoiced.js';
import type { Balance } from '../money/lasts.js';
import { MeterPast } from '../../../client/src/agent/past.js';
import type { Belief } from '../belief/belief.js';
import { openBelief } from '../belief/open.js';
import { ProvenState } from '../../../client/src/verify/state.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { Diary, type DiaryLine } from '../folder/diary.js';
import { makeFolder } from '../folder/durable.js';
import { NewsFile } from '../folder/newsFile.js';
import { homePaths } from '../folder/paths.js';
import { readSettings } from '../folder/settings.js';
import { readTerms } from '../folder/terms.js';
import type { HomeEvent, HomeEvents } from '../../../client/src/events.js';
import { Nodes } from '../../../client/src/nodes.js';
import { Phones, type SharedPort } from '../phones/phones.js';
import { Programs } from '../programs/programs.js';
import { type OpenDoor, openDoor } from '../serve/door.js';
import type { Answer } from '../serve/listener.js';
import type { OfferedBroker } from '../setup/setup.js';
import { Auditor } from '../../../client/src/audit/auditor.js';
import { NoticeFile } from './noticeFile.js';
import { Announcing } from './announcing.js';
import { AlarmReport } from './alarmReport.js';
import { answering } from './answering.js';
import { Auditing } from './auditing.js';
import { Gauge } from './gauge.js';
import { History } from './history.js';
import { findLiveMarket, LiveSender } from './live.js';
import { type LoadedFolder, type LoadOptions, loadFolder } from './load.js';
import { NodeList } from './nodeList.js';
import { logEvent, openTrading } from './openTrading.js';
import { warnOfPort } from './portWarning.js';
import { Reception } from './reception.js';
import { createRegisterLink } from './registerLink.js';
import { RunningSignal } from './signal.js';
import { type HomeStatus, statusOf } from './status.js';
import { type ApplySettings, Supervisor } from './supervisor.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { AccountWatch } from './watch.js';
import { getTimeZone } from '../../../client/src/timeZone.js';

export interface ProgramOptions extends LoadOptions {
  /** Each line of the log as it is written. */
  readonly echo: (line: DiaryLine) => void;
  /** An MQTT broker that the web UI offers as a default, such as Home Assistant's. */
  readonly broker?: OfferedBroker | undefined;
  readonly sharedPort?: SharedPort | undefined;
  /** Default: this machine's. */
  readonly clock?: Clock | undefined;
}

export interface Program {
  readonly account: string;
  readonly url: string | undefined;
  readonly status: HomeStatus;
  /** Rejects where the program cannot go on. */
  readonly failed: Promise<never>;
  readonly applySettings: ApplySettings;
  /** Handles a request of the folder's owner, as the home's socket does. */
  readonly answer: Answer;
  /** Runs `work` while the folder is at rest. The port stays open, and requests wait. */
  readonly pause: (work: () => Promise<void>) => Promise<void>;
  close(): Promise<void>;
}

type Loaded = ProgramOptions & LoadedFolder & { readonly clock: Clock };

/** What the parts get from the program, which outlives them. */
interface Host {
  readonly reception: Reception;
  readonly door: OpenDoor;
  readonly applySettings: ApplySettings;
  readonly isRestart: boolean;
}

/** The rounds of work in one turn on a stepped clock. */
const STEPPED_ROUNDS = 3;
/** Chain ms after which a stepped home reads its meter again, to confirm the end of a period. */
const CONFIRM_MS = 15_000;
/** Wall ms that `busbar home status` waits for the nodes. */
const STATUS_WAIT_MS = 2000;

/** Throws what is wrong with the folder, and STORE_LOCKED where the home runs already. */
export async function startHome(options: ProgramOptions): Promise<Program> {
  const { dir, clock = systemClock } = options;
  const settings = readSettings(dir);
  const paths = homePaths(dir);
  makeFolder(paths.state);
  const reception = new Reception();
  const supervisor: Supervisor<Parts> = new Supervisor(dir, async (isRestart) => {
    const loaded = { ...options, clock, ...(await loadFolder(options, clock)) };
    return new Parts(loaded, { reception, door, applySettings, isRestart });
  });
  const { applySettings, pause, failed } = supervisor;
  const answer = supervisor.hold(reception.answer);
  const onLimit = reception.warn;
  // First of all: whoever has the door is the one program of this home.
  const door: OpenDoor = await openDoor({ dir, paths, port: settings.port, answer, onLimit });
  await supervisor.open().catch(async (error: unknown) => {
    await door.close();
    throw error;
  });
  const getParts = (): Parts => present(supervisor.parts, 'it has started');
  return {
    account: getParts().account,
    url: door.url,
    failed,
    applySettings,
    answer,
    pause,
    get status() {
      return getParts().status;
    },
    async close() {
      await supervisor.close();
      getParts().noteStop();
      await door.close();
    },
  };
}

class Parts {
  readonly #loaded: Loaded;
  readonly #door: OpenDoor;
  readonly #nodes: Nodes;
  readonly #nodeList: NodeList;
  readonly #trading: Trading;
  readonly #notices: NoticeFile;
  readonly #auditing: Auditing;
  readonly #announcing: Announcing;
  readonly #alarmReport: AlarmReport;
  readonly #watch: AccountWatch;
  readonly #gauge: Gauge;
  readonly #history: History;
  readonly #closing = new AbortController();
  readonly #live: LiveSender;
  readonly #alerts: RunningAlerts;
  readonly #news: NewsFile;
  readonly #phones: Phones;
  readonly #programs: Programs;
  readonly #signal: RunningSignal;
  readonly #underWay = new Set<Promise<void>>();
  #cancelTurn: Cancel | undefined;
  #opening: Promise<void> | undefined;
  readonly #fail: (error: unknown) => void;
  /** Rejects where the program cannot go on. */
  readonly failed: Promise<never>;

  constructor(loaded: Loaded, { reception, door, applySettings, isRestart }: Host) {
    this.#loaded = loaded;
    this.#door = door;
    let fail: (error: unknown) => void = () => undefined;
    this.failed = new Promise<never>((_, reject) => {
      fail = reject;
    });
    this.failed.catch(() => undefined);
    this.#fail = fail;
    const { events, paths, echo, links, home, keep, dir, settings } = loaded;
    const { monotonicMs: monotonic, attach } = loaded.clock;
    const { note } = new Diary(paths.log, echo);
    // Closing the links fails the requests that are under way, which is no reason for a warning.
    events.listen((event) => {
      if (isSwitchInOutage(event, events)) return;
      if (event.kind === 'told' || !this.#closing.signal.aborted) note(event);
    });
    this.#news = new NewsFile(paths.news);
    this.#nodes = new Nodes({ links: links.all, now: monotonic, events });
    this.#nodeList = new NodeList({ dir, links, events, nodes: this.#nodes, now: monotonic });
    const { auditor, signer, wallet, resetChecks } = openChecks(loaded, this.#nodes);
    const belief = this.#belief(auditor);
    const state = new ProvenState({ belief, nodes: this.#nodes, home });
    const past = new MeterPast(keep);
    const onlyMarket = findOnlyMarket(home);
    this.#programs = this.#openPrograms();
    const around = { state, past, nodes: this.#nodes, now: monotonic, note: this.#note };
    this.#trading = openTrading({ ...loaded, wallet }, around);
    links.findJitterMs = () => this.#trading.findJitterMs();
    this.#notices = new NoticeFile({ path: paths.notices, home, events });
    const checks = { auditor, signer, belief, notices: this.#notices };
    this.#auditing = new Auditing({ paths, home, events, ...checks, trading: this.#trading });
    const parts = { nodes: this.#nodes, trading: this.#trading, auditing: this.#auditing };
    this.#announcing = new Announcing({ ...loaded, ...checks, ...parts });
    this.#watch = new AccountWatch({
      ...{ account: wallet.account, nodes: this.#nodes, events, now: monotonic },
      isOwn: (id) => this.#trading.hasSent(id),
      onNews: (height) => this.#trading.hurry(height),
    });
    this.#gauge = new Gauge({
      ...{ dir, settings: settings.meter, home, keep, past, events },
      behind: { roof: settings.roof, battery: settings.battery },
      market: () => this.#trading.market ?? this.#liveMarket ?? onlyMarket,
      hasSeenChain: () => this.#trading.known !== undefined,
      onChain: () => {
        const { meter, connection } = this.#trading.known?.profile ?? {};
        return meter?.market && connection ? { known: meter, connection } : undefined;
      },
    });
    // The page shows a battery by its meter: one that reports needs no other.
    if (loaded.devices !== undefined && settings.battery === undefined)
      loaded.devices.onBattery = (shown) => this.#gauge.behind.note('battery', shown);
    const own = { name: settings.name, account: wallet.account, gauge: this.#gauge, belief };
    this.#history = new History({ ...loaded, ...around, ...own, trading: this.#trading });
    this.#live = createLiveSender(loaded, past, state);
    this.#alarmReport = new AlarmReport(loaded, createRegisterLink(links, state));
    this.#phones = phonesOf(loaded, reception);
    this.#signal = new RunningSignal({
      ...{ dir, home, events, account: wallet.account, nodes: this.#nodes },
      market: () => this.#trading.market ?? this.#liveMarket,
      outside: () => loaded.sources?.outside,
    });
    const asking = { account: wallet.id, state, nodes: this.#nodes, phones: this.#phones.keeper };
    const owner = {
      ...{ dir, home, past, events, name: settings.name, wallet },
      ...{ trading: this.#trading, gauge: this.#gauge, news: this.#news, nodes: this.#nodes },
      ...{ history: this.#history, steward: loaded.devices?.steward },
      ...{ programs: this.#programs, audit: this.#auditing, priceSignal: this.#signal },
    };
    const restartBelief = (): void => {
      belief.trustCheckpoint();
      resetChecks();
      this.#announcing.reset();
      this.#trading.hurry();
    };
    reception.open({
      rpc: answering({ ...asking, evcc: { dir, applySettings, signal: this.#signal } }, owner, {
        dir,
        gauge: this.#gauge,
        signal: this.#closing.signal,
        applySettings,
        broker: loaded.broker,
        keep,
        restartBelief,
        auditing: this.#auditing,
        signer,
        notices: this.#notices,
        market: () => this.#market,
        hasLiveReading: () => (this.#live.untilMs ?? 0) > 0,
      }),
      post: (behind) =>
        behind === undefined ? this.#gauge.post : this.#gauge.behind.postOf(behind),
      devices: loaded.devices,
      signal: this.#signal,
      status: () => this.#checkStatus(),
      restart: restartBelief,
      warn: (message) => events.tell('warning', 'program', message),
    });
    events.tell('news', 'program', isRestart ? RESTARTED : `${settings.name} has started`);
    if (door.isElsewhere && !isRestart) warnOfPort(loaded, door);
    this.#alerts = this.#startAlerts(past);
    for (const file of loaded.own.files)
      events.tell('news', 'program', `the home is using your custom file ${file}`);
    if (attach === undefined) this.#turn();
    else this.#cancelTurn = attach({ takeTurn: (hasNewBlocks) => this.#step(hasNewBlocks) });
  }

  get account(): string {
    return this.#loaded.wallet.account;
  }

  get url(): string | undefined {
    return this.#door.url;
  }

  get status(): HomeStatus {
    const { settings, home, dir, events } = this.#loaded;
    const { known, bill, bondRisk } = this.#trading;
    return statusOf({
      ...{ name: settings.name, account: this.account, home, events, url: this.url },
      isPaused: readTerms(dir).paused,
      outage: this.#trading.outages.outage,
      trading: { known, bill, bondRisk, market: this.#market },
      audit: this.#auditing.status,
      notices: this.#notices.sentences,
      confirmation: this.#auditing.checks.confirmation,
      provedBalance: this.#history.balance.newest,
      meter: this.#gauge,
      devices: this.#loaded.devices,
      sources: this.#loaded.sources,
      signal: this.#signal,
      nodes: this.#nodes.standing,
    });
  }

  /** An idle home may not have noticed yet that a block is overdue. */
  async #checkStatus(): Promise<HomeStatus> {
    if (this.#trading.outages.isUnconfirmed) {
      this.#trading.checkOutage();
      const turn = this.#trading.turn().catch(this.#fail);
      this.#track(turn);
      await Promise.race([turn, sleep(STATUS_WAIT_MS, undefined, { ref: false })]);
    }
    return this.status;
  }

  get #market(): MarketConfig | undefined {
    const { markets } = this.#loaded.home.chain;
    return this.#trading.market ?? this.#liveMarket ?? findInvoicedMarket(markets);
  }

  get #liveMarket(): MarketConfig | undefined {
    return findLiveMarket(this.#loaded.home.chain.markets, this.#trading.known?.profile.meter);
  }

  /** For the warning before the money runs out. */
  get #balance(): Balance | undefined {
    const { known, bill } = this.#trading;
    const { clock, currency, chain } = this.#loaded.home;
    if (known === undefined || this.#loaded.isMovedOut) return undefined;
    const { available, locked, arrears } = known.profile;
    return {
      ...{ available, locked, arrears, currency },
      settled: (fromMs, toMs) => bill.sum(fromMs, toMs).money,
      nowMs: clock.now(),
      moneyDecimals: chain.priceDecimals + MONEY_MORE,
    };
  }

  async stop(): Promise<void> {
    this.#cancelTurn?.();
    this.#closing.abort();
    this.#programs.close();
    this.#watch.close();
    await this.#loaded.devices?.close();
    await this.#alerts.close();
    await this.#phones.close();
    await this.#signal.close();
    this.#gauge.close();
    await this.#loaded.links.close();
    // Without links a turn ends at once. It must not write after the next parts have read the disk.
    await Promise.all([this.#opening, ...this.#underWay]);
    this.#history.balance.save();
  }

  noteStop(): void {
    this.#loaded.events.tell('news', 'program', 'stopped');
  }

  #track(work: Promise<void>): void {
    const tracked = work.catch(this.#fail).finally(() => this.#underWay.delete(tracked));
    this.#underWay.add(tracked);
  }

  #startAlerts(past: MeterPast): RunningAlerts {
    const { dir, events, home, devices } = this.#loaded;
    return startAlerts({
      ...{ dir, events, account: this.account, timeZone: getTimeZone(home) },
      balance: () => this.#balance,
      sources: {
        ...{ home, past, devices, trading: this.#trading },
        market: () => this.#market,
        status: () => this.status,
        slot: () => this.#signal.current,
      },
    });
  }

  #belief(auditor: Auditor): Belief {
    const { paths, home, events, backend, dir, clock, wallet } = this.#loaded;
    const around = { paths, home, events, nodes: this.#nodes, now: clock.monotonicMs };
    const checkpoint = () => readSettings(dir).checkpoint;
    const findOwner = () => ({
      account: wallet.id,
      chain: home.chain,
      sums: auditor.books?.figures,
    });
    return openBelief({ ...around, verify: backend.verify, checkpoint, findOwner });
  }

  #openPrograms(): Programs {
    return new Programs({
      keep: this.#loaded.programRecords,
      home: this.#loaded.home,
      tokens: this.#door.programs,
      nodes: this.#nodes,
      agent: () => this.#trading.agent,
      market: () => this.#market,
      balance: () => this.#trading.known?.profile,
      tell: (event) => {
        this.#note(event);
        logEvent(this.#loaded, event);
      },
    });
  }

  readonly #note = (event: AgentEvent): void => this.#programs.note(event, this.#news.note(event));

  #readMeter(): void {
    // A real meter counts on while no node answers.
    const meter =
      this.#trading.known?.profile.meter ??
      (this.#gauge.settings.kind === 'simulated' ? null : NEW_METER);
    if (meter != null) this.#opening ??= this.#gauge.open(meter).catch(this.#fail);
    this.#gauge.check(this.#trading.hasFallen);
  }

  /** Turns go on while the chain is looked at: that may take as long as a node is silent. */
  readonly #turn = (): void => {
    this.#work();
    this.#cancelTurn = this.#loaded.clock.after(this.#trading.turnMs, this.#turn);
  };

  /** What one round learns from the chain, the next one acts on. Returns the next deadline. */
  async #step(hasNewBlocks: boolean): Promise<number> {
    const { clock } = this.#loaded.home;
    if (hasNewBlocks) this.#trading.hurry();
    for (let round = 0; round < STEPPED_ROUNDS && !this.#closing.signal.aborted; round++) {
      this.#gauge.read();
      this.#work();
      await Promise.all([this.#opening, ...this.#underWay]);
    }
    const confirmMs = this.#gauge.counter.awaitsConfirmation
      ? CONFIRM_MS
      : Number.POSITIVE_INFINITY;
    return clock.wallAt(Math.min(this.#trading.findDueMs(), clock.now() + confirmMs));
  }

  #work(): void {
    this.#track(this.#trading.turn());
    this.#loaded.devices?.turn();
    this.#loaded.sources?.refresh(this.#loaded.clock.wallMs()).catch(this.#fail);
    if (this.#trading.known !== undefined) this.#watch.turn();
    if (this.#trading.known !== undefined) this.#nodeList.turn().catch(this.#fail);
    if (this.#loaded.isMovedOut) this.#loaded.events.condition('meterSilent', false);
    else this.#readMeter();
    this.#track(this.#auditing.turn());
    this.#track(this.#announcing.turn());
    if (this.#trading.known !== undefined) this.#alarmReport.turn().catch(this.#fail);
    this.#track(this.#history.turn());
    this.#track(this.#programs.turn());
    if (this.#liveMarket !== undefined) this.#live.turn().catch(this.#fail);
  }
}

/** Returns the wallet that notes what the home signs. */
function openChecks(loaded: Loaded, nodes: Nodes) {
  const { home, keep, paths, backend } = loaded;
  const { verify } = backend;
  const { id: account, publicKey } = loaded.wallet;
  const auditor = new Auditor({ account, publicKey, verify, home, keep, nodes });
  const wallet = auditor.notes.watch(loaded.wallet);
  const signer = new Countersigner({ wallet: loaded.wallet, home, nodes, keep, auditor, verify });
  const resetChecks = (): void => {
    auditor.reset();
    signer.reset();
  };
  // Without a trusted header, the owner has accepted another chain while the home was stopped.
  if (!existsSync(paths.trusted)) resetChecks();
  return { auditor, signer, wallet, resetChecks };
}

const createLiveSender = (
  { links, wallet, events }: Loaded,
  past: MeterPast,
  state: ProvenState,
): LiveSender =>
  new LiveSender({
    ...{ node: createRegisterLink(links, state), past, wallet },
    say: (weight, text) => events.tell(weight, 'meter', text),
  });

/** During a halt no transaction arrives, so the home goes from node to node until it ends. */
const isSwitchInOutage = (event: HomeEvent, { standing }: HomeEvents): boolean =>
  event.kind === 'told' &&
  event.weight === 'detail' &&
  event.about === 'node' &&
  standing.has('noNode');

function findOnlyMarket({ chain }: HomeChain): MarketConfig | undefined {
  const [first, ...others] = chain.markets.filter(takesMeters);
  return others.length === 0 ? first : undefined;
}

const phonesOf = ({ paths, events, settings, sharedPort }: Loaded, { answer }: Reception): Phones =>
  new Phones({ paths, events, answer, sharedPort, chainId: settings.chainId });

const RESTARTED = 'the settings were changed and are now in use';
const NEW_METER = { endMs: 0n, importWh: 0n, exportWh: 0n };
