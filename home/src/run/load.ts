// What is read from a home's folder, and opened, before its parts start.
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { type CryptoBackend, nodeBackend } from '../../../platform/src/crypto/backend.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import { type Secret, type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { readChain } from '../chain.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { RunningDevices } from '../devices/running.js';
import { HomeEvents } from '../../../client/src/events.js';
import { type HomeKeys, readAccounts, readKeys } from '../folder/keys.js';
import { readMoveOut } from '../folder/moveOut.js';
import { Notebook } from '../folder/notebook.js';
import { type HomePaths, homePaths } from '../folder/paths.js';
import { type HomeSettings, readSettings } from '../folder/settings.js';
import { readNodes } from '../link/knownNodes.js';
import { type Links, type LinksOptions, openLinks } from '../link/link.js';
import { type OwnFunctions, ownFunctions } from '../own.js';
import type { Sources } from '../sources/sources.js';

export interface LoadedFolder {
  readonly paths: HomePaths;
  readonly settings: HomeSettings;
  readonly home: HomeChain;
  readonly keep: Notebook;
  readonly programRecords: Notebook;
  readonly own: OwnFunctions;
  readonly wallet: Wallet;
  readonly backend: CryptoBackend;
  readonly links: Links;
  readonly events: HomeEvents;
  readonly devices: RunningDevices | undefined;
  /** The household has moved out: no meter is read, and no device is planned. */
  readonly isMovedOut: boolean;
  readonly sources: Sources | undefined;
}

export interface LoadOptions extends Pick<LinksOptions, 'createHost'> {
  readonly dir: string;
  /** Where the owner chose one. */
  readonly password?: string | undefined;
}

export async function loadFolder(options: LoadOptions, clock: Clock): Promise<LoadedFolder> {
  const { dir, password, createHost } = options;
  const settings = readSettings(dir);
  const isMovedOut = readMoveOut(dir)?.state === 'finished';
  const paths = homePaths(dir);
  const home = readChain(paths.genesis, settings.chainId, clock.attach && clock.wallMs);
  const keys = readKeys(dir, password);
  const backend = nodeBackend();
  const accounts = readAccounts(dir);
  const secretOf = (whose: keyof HomeKeys): Secret => ({
    seed: keys[whose],
    publicKey: publicKeyOf(keys[whose]),
    account: accounts[whose],
  });
  const wallet = walletOf(
    { name: settings.name, owner: secretOf('owner'), meter: secretOf('meter') },
    { chainId: home.chain.chainId, backend },
  );
  const own = await ownFunctions(paths);
  const keep = new Notebook(paths.kept);
  const programRecords = new Notebook(paths.programRecords);
  const events = new HomeEvents();
  const sources =
    settings.sources &&
    (await import('../sources/home.js')).createHomeSources({
      dir,
      events,
      clock: home.clock,
      settings: settings.sources,
    });
  const planned = isMovedOut ? undefined : settings.devices;
  const devices =
    planned &&
    (await (
      await import('../devices/running.js')
    ).RunningDevices.open({
      dir,
      home,
      keep,
      events,
      account: wallet.account,
      settings: planned,
    }));
  const nodes = readNodes(dir);
  const links = await openLinks({ seed: keys.owner, nodes, createHost }).catch((error) => {
    devices?.close();
    throw error;
  });
  const parts = { own, wallet, backend, links, events, devices, sources };
  return { isMovedOut, paths, settings, home, keep, programRecords, ...parts };
}
