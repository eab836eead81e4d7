// A chain without sockets, and its node as the worker of the page asks it.
import type { Asked } from '../../rpc/src/client/given.js';
import { served } from '../../rpc/src/methods/serve.js';
import { FakeView } from '../../node/test/fakeView.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { testGenesis } from '../../state/test/harness.js';

/** The node of a chain. */
export function nodeOf(view: FakeView, genesis: object) {
  const { methods } = served(Object.assign(view, { genesisText: () => JSON.stringify(genesis) }));
  const asked: string[] = [];
  const call = async (name: string, params: never) => {
    asked.push(name);
    const { params: form, call: run } = methods[name as 'light_path'] as never as {
      params: { parse(given: unknown): unknown };
      call(caller: unknown, params: unknown): unknown;
    };
    return toJson(await run({ session: { scopes: new Set(['operate']) } }, form.parse(params)));
  };
  return { asked, node: { name: 'v1', call } as unknown as Asked };
}

/** Its clock began so long ago, wall ms. */
export function chainSince(ageMs: number, rate = 1) {
  const clock = { wallStartMs: Date.now() - ageMs, chainStartMs: 0, rate };
  const genesis = testGenesis(['ann'], { clock, consensus: { maxIdleMs: 1000 } });
  const view = new FakeView(genesis);
  return { view, ...nodeOf(view, genesis) };
}
