// Reads the prices in a node's events, and holds every event to the form that the reference gives.
import assert from 'node:assert/strict';
import { EVENT_FORMS } from '../../../tools/docs/eventForms.js';
import { eventsOf } from '../../src/methods/events.js';
import { schemaOf } from '../../src/methods/openrpc.js';
import type { NodeView } from '../../src/methods/view.js';
import { toJson } from '../../src/protocol/encode.js';
import { formOf } from './fits.js';

const FORMS = new Map(
  Object.entries(EVENT_FORMS).map(([topic, { forms }]) => [topic, forms.map(schemaOf).map(formOf)]),
);

interface PricedEvent {
  readonly period: string;
  readonly price: string | null;
  readonly energyWh: string;
}

export function listPricedEvents(view: NodeView): PricedEvent[] {
  const priced: PricedEvent[] = [];
  for (let height = 1n; height <= view.tip().height; height++)
    for (const { topic, data } of eventsOf(view, height)?.upTo('account') ?? []) {
      const json = toJson(data) as unknown as PricedEvent;
      const fits = FORMS.get(topic)?.some((form) => form.safeParse(json).success);
      if (!fits) assert.fail(`${topic}: ${JSON.stringify(json)}`);
      if (topic === 'market' && 'energyWh' in json) priced.push(json);
    }
  return priced;
}

/** Returns [price, energyWh] of each event that has traded. */
export const listTraded = (view: NodeView): (string | null)[][] =>
  listPricedEvents(view).flatMap(({ price, energyWh }) =>
    energyWh === '0' ? [] : [[price, energyWh]],
  );
