// The weather and price sources of a running home. Only a home that names one loads this file.
import type { ChainClock } from '../../../client/src/agent/clock.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { SourcesSettings } from './settings.js';
import { Sources } from './sources.js';

export interface HomeSourcesOptions {
  readonly settings: SourcesSettings;
  readonly dir: string;
  readonly clock: ChainClock;
  readonly events: Pick<HomeEvents, 'tell'>;
}

export const createHomeSources = ({ settings, dir, clock, events }: HomeSourcesOptions): Sources =>
  new Sources({
    settings,
    dir,
    convertTime: (wallMs) => Math.round((wallMs - clock.wallAt(0)) * clock.rate),
    tell: (weight, text) => events.tell(weight, 'program', text),
  });
