// What the operator should know while a community is restored or recovered.
import type { FoundCopy } from '../../../community/src/recovery/findCopies.js';

export type RestoreEvent =
  | { readonly kind: 'register'; readonly file: string; readonly erasureLists: readonly string[] }
  | {
      readonly kind: 'portChanged';
      readonly purpose: string;
      readonly from: number;
      readonly to: number;
    }
  | { readonly kind: 'executed'; readonly height: bigint }
  | { readonly kind: 'noBackupFolder'; readonly folder: string }
  | { readonly kind: 'homesHost'; readonly host: string }
  | { readonly kind: 'waiting' }
  | { readonly kind: 'askingHomes'; readonly seconds: number }
  | { readonly kind: 'nodeError'; readonly logLine: string }
  | { readonly kind: 'startingNode' }
  | { readonly kind: 'waitingForPeers'; readonly seconds: number }
  | { readonly kind: 'peersMissing' }
  | { readonly kind: 'copyFound' | 'otherCopy'; readonly copy: FoundCopy }
  | { readonly kind: 'pieces'; readonly done: number; readonly total: number }
  | { readonly kind: 'copyNotAsked' | 'noCopy' | 'copyOlder' | 'writingCopy' };

export interface Reporter {
  readonly report?: ((event: RestoreEvent) => void) | undefined;
}
