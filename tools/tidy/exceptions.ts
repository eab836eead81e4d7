// Every exception to a rule of tidy, each with its reason. One that is no longer needed is itself a
// finding: the list only shrinks, or grows by a line that somebody reads.

export interface Exception {
  readonly rule: string;
  readonly file: string;
  readonly reason: string;
}

const exception = (rule: string, file: string, reason: string): Exception => ({
  rule,
  file,
  reason,
});

export const EXCEPTIONS: readonly Exception[] = [
  exception('bare error', 'node/src/net/libp2p/noiseLengths.ts', 'the kind that Noise catches'),
  exception('default export', 'tools/testReporter.ts', 'node:test loads a reporter by it'),
  exception('unseeded', 'test/property.ts', 'it passes the seeds'),
  exception(
    'unseeded',
    'state/test/model.gate.test.ts',
    'one counterexample, by its seed and path',
  ),
  exception('number', 'core/src/ed25519.ts', 'bytes of the group order, once at start'),
  exception('number', 'light/src/event.ts', 'places in a list, bounded by its count'),
  exception('number', 'light/src/history.ts', 'places in the header history, below 2^53'),
  exception('number', 'state/src/ties/client.ts', 'places in the header history, below 2^48'),
  exception('number', 'core/src/tariffs.ts', 'times of a calendar'),
  exception('clock', 'core/src/tariffs.ts', 'days of a given time; no clock is read'),
  exception('chance', 'core/src/keyForm.ts', 'its callers pass the random bytes'),
  exception('library arithmetic', 'core/src/keyForm.ts', 'the cost of scrypt, a power of two'),
  exception('number', 'core/src/select.ts', 'a draw below a sum of weights'),
  exception('number', 'market/src/file/csv.ts', 'counts of a CSV, which the reader checks again'),
  exception('number', 'market/src/shares.ts', 'how many shares get one more, below their number'),
  exception('number', 'state/src/markets/sharing/prices.ts', 'places in a list, part of a step'),
  exception('number', 'state/src/sheets/drafts.ts', 'the index of a row, below 2^20'),
  exception('number', 'state/src/certificates/share.ts', 'a share in ppm, at most 10^6'),
  exception('number', 'state/src/settlement/poolShares.ts', 'a place in the list of shares'),
  exception('number', 'state/src/txWeight.ts', 'a count of tallies, at most 8,192'),
  exception('number', 'market/src/settle/sharing.ts', 'units below a sum of credits, exact'),
  exception('unbounded read', 'home/src/folder/notebook.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'lab/src/demo/notes.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/backup/logFile.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/backup/repository.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/registerCopy/files.ts', 'the stream has an end'),
  exception('unbounded read', 'node/src/backup/store.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/process/checkedGenesis.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/store/level.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'node/src/store/tables.ts', 'a file that Busbar wrote'),
  exception(
    'unbounded read',
    'community/src/console/routes/settings.ts',
    'a file that Busbar wrote',
  ),
  exception('unbounded read', 'operator/src/doctor/folder.ts', 'a file that Busbar wrote'),
  exception('terminal', 'operator/src/keys/keystore.ts', 'opening a key may need its password'),
  exception('terminal', 'operator/src/connection/retryWhenBusy.ts', 'a long wait must be visible'),
  exception('terminal', 'operator/src/connection/ownHome.ts', 'it warns of an unproved response'),
  exception('unbounded read', 'community/src/office/erase.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'community/src/console/server/app.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'community/src/console/server/rpcHttp.ts', 'a file that we wrote'),
  exception('dead file', 'web/src/verifier/nodeModules.ts', 'the bundler puts it in place'),
  exception('unbounded read', 'operator/src/installation.ts', 'a file of the package'),
  exception('unbounded read', 'community/src/invoicePdf/assetFiles.ts', 'a file of the package'),
  exception('unbounded read', 'cli/src/commands/verifier.ts', 'a file of the package'),
  exception('unbounded read', 'rpc/src/server/page.ts', 'a file of the package'),
  exception('unbounded read', 'lab/src/network/processes.ts', 'a file of /proc'),
  exception('unbounded read', 'operator/src/doctor/cpuTime.ts', 'a file of /proc'),
  exception('unbounded read', 'node/src/backup/pack.ts', 'backups are streamed, never held whole'),
  exception('unbounded read', 'node/src/backup/encryptedFile.ts', 'backups are streamed'),
  exception('unbounded read', 'node/src/backup/lock.ts', 'a file that Busbar wrote'),
  exception('unbounded read', 'community/src/backups/folder.ts', 'a file of /proc'),
  exception('function length', 'home/src/run/program.ts', 'constructor: connects the parts'),
  exception('function length', 'node/src/node.ts', 'makePeerParts: parts that call each other'),
  exception(
    'function length',
    'node/src/process/service.ts',
    'startService: what is opened, in order',
  ),
];
