// The subjects of Settings. Each is a view at #/settings/NAME, whose code is fetched when it is
// opened. Its title and hint are NAME and NAMEHint in the catalogues' part settings.subjects.
import type { ComponentType } from 'preact';
import {
  Banknote,
  Bell,
  Car,
  DoorOpen,
  Gauge,
  History,
  KeyRound,
  type LucideIcon,
  MonitorSmartphone,
  SquareTerminal,
} from 'lucide-preact';
import { defer } from '../../kit/deferred.js';
import { maySeeAlarms, maySetUp, who } from '../../source/who.js';
import { session } from '../../source/session.js';

export interface Subject {
  readonly Icon: LucideIcon;
  readonly View: ComponentType;
  readonly isShown: () => boolean;
}

const defineSubject = (
  Icon: LucideIcon,
  load: () => Promise<ComponentType>,
  isShown: () => boolean = maySetUp,
): Subject => ({ Icon, View: defer(load), isShown });

export const SUBJECTS = {
  meter: defineSubject(Gauge, async () => (await import('../meter/meter.js')).MeterView),
  evcc: defineSubject(Car, async () => (await import('../evcc/evcc.js')).EvccView),
  alerts: defineSubject(Bell, async () => (await import('../alerts/alerts.js')).AlertsView),
  payout: defineSubject(
    Banknote,
    async () => (await import('../payout/payout.js')).PayoutView,
    () => maySetUp() && who.value?.onlySharing === false,
  ),
  recovery: defineSubject(
    KeyRound,
    async () => (await import('../recovery/recovery.js')).RecoveryView,
  ),
  trust: defineSubject(
    History,
    async () => (await import('../recovery/trust.js')).TrustView,
    maySeeAlarms,
  ),
  moveOut: defineSubject(DoorOpen, async () => (await import('../moveOut/moveOut.js')).MoveOutView),
  browsers: defineSubject(
    MonitorSmartphone,
    async () => (await import('./browsers.js')).BrowsersView,
    () => maySetUp() && session.value.hasLauncher === true,
  ),
  programs: defineSubject(
    SquareTerminal,
    async () => (await import('../programs/programs.js')).ProgramsView,
  ),
};
