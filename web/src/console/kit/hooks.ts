// Loading and changing data from a view.
import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { explain } from '../../../../messages/src/explanation.js';
import { writeTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { call, callInBackground, Failure, type ParamsOf, type Progress } from './api.js';
import type { ResultOf, RouteName } from './api.js';

/** Rises after every action, which makes all visible queries load again. */
const changes = signal(0);

export function reloadQueries(): void {
  changes.value++;
}

export interface Status {
  readonly isBusy: boolean;
  readonly progress?: Progress | undefined;
  readonly failure?: Failure | undefined;
}

export interface Query<Result> extends Status {
  /** Stays while the same request is loaded again. */
  readonly data?: Result | undefined;
}

export const toFailure = (error: unknown): Failure =>
  error instanceof Failure
    ? error
    : new Failure('RPC_FAULT', explain('errors.console.pageBug', { text: String(error) }));

/** With `params` undefined, nothing is loaded. */
export function useQuery<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name> | undefined,
): Query<ResultOf<Name>> {
  const key = params === undefined ? '' : `${name} ${writeTaggedJson(params)}`;
  const [state, setState] = useState<Query<ResultOf<Name>> & { key: string }>();
  const version = changes.value;
  useEffect(() => {
    if (params === undefined) return;
    let isWanted = true;
    const update = (next: Query<ResultOf<Name>>): void => {
      if (isWanted)
        setState((old) => ({ key, data: old?.key === key ? old.data : undefined, ...next }));
    };
    call(name, params, (progress) => update({ isBusy: true, progress })).then(
      (data) => update({ isBusy: false, data }),
      (error) => {
        const failure = toFailure(error);
        // A form whose save did not reach the server must stay, with all that was typed.
        const isKept = failure.code === 'RPC_UNREACHABLE';
        update({ isBusy: false, failure, ...(!isKept && { data: undefined }) });
      },
    );
    return () => {
      isWanted = false;
    };
  }, [key, version]);
  return state?.key === key ? state : { isBusy: params !== undefined };
}

const REFRESH_MS = 15_000;

/** For what changes by itself. A failure replaces the data, which may be wrong by then. */
export function useLiveQuery<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
): Query<ResultOf<Name>> {
  const query = useQuery(name, params);
  const [fresh, setFresh] = useState<{ after: typeof query; query: typeof query }>();
  useEffect(() => {
    const show = (next: typeof query): void => setFresh({ after: query, query: next });
    const refresh = (): Promise<void> =>
      callInBackground(name, params).then(
        (data) => show({ isBusy: false, data }),
        (error) => show({ isBusy: false, failure: toFailure(error) }),
      );
    const timer = setInterval(() => document.hidden || query.isBusy || refresh(), REFRESH_MS);
    return () => clearInterval(timer);
  }, [query]);
  return fresh?.after === query ? fresh.query : query;
}

export interface Action extends Status {
  /** Resolves with undefined after a failure, which `Notice` then shows. */
  run<Result>(
    work: (onProgress: (progress: Progress) => void) => Promise<Result>,
  ): Promise<Result | undefined>;
}

export function useAction(): Action {
  const [status, setStatus] = useState<Status>({ isBusy: false });
  const run: Action['run'] = async (work) => {
    setStatus({ isBusy: true });
    try {
      const result = await work((progress) => setStatus({ isBusy: true, progress }));
      setStatus({ isBusy: false });
      return result;
    } catch (error) {
      setStatus({ isBusy: false, failure: toFailure(error) });
      return undefined;
    } finally {
      reloadQueries();
    }
  };
  return { ...status, run };
}
