// Surveys the network for `node_network` (consensus 1.4d): each peer reports its links, and a few
// of them try the ports of the others. It runs only when somebody asks.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { NetworkView, Reach } from '../../../rpc/src/methods/networkForm.js';
import { networkOf } from '../../../state/src/draw.js';
import { peerNames } from '../health/peerNames.js';
import { findSnapshotSync } from '../health/snapshotSync.js';
import { probe } from '../net/libp2p/probe.js';
import { MAX_ANNOUNCED, MAX_LINKS } from '../net/limits.js';
import type { PeerAddress, PeerInfo, PeerKey, Transport } from '../net/transport.js';
import { readMessage, type SurveyAnswer, surveyAnswer, surveyRequest } from '../net/wire.js';
import type { RunningParts } from '../parts.js';
import type { MachineDirectory } from './directory.js';
import { judgeFailures } from './failures.js';

/** Peers that are asked to try ports; each handshake costs both ends about 20 ms. */
const PROBERS = 3;
/** Results are reused for so long, so that no caller can keep a node busy with handshakes. */
const PROBES_FRESH_MS = 3000;

export interface SurveyNeeds {
  readonly parts: RunningParts;
  readonly transport: Pick<Transport, 'self' | 'peers'>;
  readonly directory: MachineDirectory;
  /** From the genesis file and the options. */
  readonly named: readonly PeerAddress[];
}

type Probes = SurveyAnswer['probes'];
type Reports = ReadonlyMap<PeerKey, SurveyAnswer>;
type Port = { readonly address: string; readonly reach: Reach };

const parseKey = (key: PeerKey): PublicKey => fromHex(key) as PublicKey;
const isDialled = (link: PeerInfo): boolean => link.direction === 'outbound' && !link.isRelayed;

export class NetworkSurvey {
  readonly #needs: SurveyNeeds;
  #probing: Promise<Probes> | undefined;

  constructor(needs: SurveyNeeds) {
    this.#needs = needs;
  }

  /** Returns undefined for other requests. */
  answer(bytes: Uint8Array): Promise<Uint8Array> | undefined {
    const request = readMessage(surveyRequest, bytes);
    return request && this.#report(request.probes).then((own) => encode(surveyAnswer, own));
  }

  async #report(withProbes: boolean): Promise<SurveyAnswer> {
    if (withProbes)
      this.#probing ??= this.#probePeers().finally(() =>
        setTimeout(() => {
          this.#probing = undefined;
        }, PROBES_FRESH_MS).unref(),
      );
    const probes = (withProbes && (await this.#probing)) || [];
    const links = this.#needs.transport.peers().map((link) => ({
      publicKey: parseKey(link.key),
      isRelayed: link.isRelayed === true,
      isDialled: isDialled(link),
    }));
    const progress = findSnapshotSync(this.#needs.parts);
    const snapshotSync = progress && { ...progress, code: progress.code };
    return { links: links.slice(0, MAX_LINKS), probes, snapshotSync };
  }

  #probePeers(): Promise<Probes> {
    const { transport, directory, named } = this.#needs;
    const ports = transport.peers().flatMap(({ key }) => {
      const known = directory.find(key);
      const address = known?.address || named.find((one) => one.key === key)?.address;
      return [
        ...(address ? [{ key, address, isHomes: false }] : []),
        ...(known?.homes ? [{ key, address: known.homes, isHomes: true }] : []),
      ];
    });
    return Promise.all(
      ports.slice(0, 2 * MAX_ANNOUNCED).map(async ({ key, address, isHomes }) => ({
        publicKey: parseKey(key),
        isHomes,
        address,
        isReached: await probe({ key, address }),
      })),
    );
  }

  async #collect(): Promise<Reports> {
    const { parts, transport } = this.#needs;
    const ask = async (peer: PublicKey, index: number): Promise<[PeerKey, SurveyAnswer]> => {
      const request = encode(surveyRequest, { what: 'survey', probes: index < PROBERS });
      const bytes = await parts.links.request(peer, request).catch(() => undefined);
      const report = bytes && readMessage(surveyAnswer, bytes);
      return [toHex(peer), report ?? { links: [], probes: [], snapshotSync: undefined }];
    };
    const own = this.#report(true).then((report) => [transport.self, report] as const);
    return new Map(await Promise.all([own, ...parts.standing.peers().map(ask)]));
  }

  async run(): Promise<NetworkView> {
    const { parts, transport, directory } = this.#needs;
    const reports = await this.#collect();
    const world = parts.executor.world();
    const { centres, validators } = networkOf(world);
    const nameOf = peerNames({ centres: [], validators: [] }, () => world);
    const members = [...centres, ...validators].map(({ publicKey }) => toHex(publicKey));
    const machines = [...new Set([...reports.keys(), ...members])].map((key) => {
      const isThis = ({ publicKey }: { readonly publicKey: PublicKey }) => toHex(publicKey) === key;
      const known = key === transport.self ? directory.describeSelf() : directory.find(key);
      const links = listLinks(reports, key);
      const snapshotSync = reports.get(key)?.snapshotSync;
      const isValidator = validators.some(isThis);
      const isOnline = reports.has(key) || links.length > 0;
      return {
        publicKey: parseKey(key),
        name: nameOf(key),
        isCentre: centres.some(isThis),
        isValidator,
        isOnline,
        hold: (isValidator && isOnline && parts.voters.findHold(key)) || null,
        ...(snapshotSync && { snapshotSync }),
        peerPort: judgePort(reports, { key, address: known?.address, isHomes: false }),
        homesPort: judgePort(reports, { key, address: known?.homes, isHomes: true }),
        links,
      };
    });
    return { machines: judgeFailures(machines) };
  }
}

/** Either end may have reported a link. */
function listLinks(reports: Reports, key: PeerKey) {
  const links = new Map<PeerKey, boolean>();
  for (const [from, report] of reports)
    for (const { publicKey, isRelayed } of report.links) {
      const to = toHex(publicKey);
      const other = from === key ? to : to === key ? from : undefined;
      if (other !== undefined) links.set(other, isRelayed || links.get(other) === true);
    }
  return [...links].map(([other, isRelayed]) => ({ publicKey: parseKey(other), isRelayed }));
}

/** One machine that gets through is enough: another may sit behind the same router. */
function judgePort(
  reports: Reports,
  port: { readonly key: PeerKey; readonly address: string | undefined; readonly isHomes: boolean },
): Port | null {
  const isThis = ({ publicKey }: { readonly publicKey: PublicKey }): boolean =>
    toHex(publicKey) === port.key;
  const all = [...reports.values()];
  const probes = all.flatMap((one) => one.probes).filter(isThis);
  const tried = probes.filter(({ isHomes }) => isHomes === port.isHomes);
  const reached = tried.find(({ isReached }) => isReached);
  const address = port.address || (reached ?? tried[0])?.address || '';
  const wasDialled = all.some(({ links }) => links.some((one) => isThis(one) && one.isDialled));
  if (reached || (wasDialled && !port.isHomes)) return { address, reach: 'reachable' };
  if (address === '') return null;
  return { address, reach: tried.length > 0 ? 'unreachable' : 'untested' };
}
