// Runs the weather and price sources of node.toml for the members' price signal
// (docs/households/weather-and-prices.md).
import { dirname } from 'node:path';
import { MINUTE_MS } from '../../../../core/src/time.js';
import { sourcesForm } from '../../../../home/src/sources/settings.js';
import { Sources } from '../../../../home/src/sources/sources.js';
import { loadOptions } from '../../../../node/src/config.js';
import type { Office } from '../../register/office.js';
import type { LogEntry } from './messages.js';

export interface RunningSources {
  readonly sources: Sources;
  stop(): void;
}

/** Wrong settings are logged and left out: they must not take the members' pages down. */
export function startSources(
  { config, register }: Office,
  log: (entry: LogEntry) => void,
): RunningSources {
  const tell = (weight: 'news' | 'warning', message: string): void =>
    log({ level: weight === 'news' ? 'info' : 'error', fields: {}, message });
  const { data: settings = {}, error } = sourcesForm.safeParse(
    loadOptions(config).console?.sources ?? {},
  );
  for (const { path, message } of error?.issues ?? []) {
    const option = ['console', 'sources', ...path].join('.');
    tell('warning', `${option}: ${message}. No source is used until node.toml is corrected`);
  }
  const sources = new Sources({ settings, dir: dirname(config), tell });
  const refresh = (): void => void sources.refresh(register.now());
  const timer = setInterval(refresh, MINUTE_MS).unref();
  refresh();
  return { sources, stop: () => clearInterval(timer) };
}
