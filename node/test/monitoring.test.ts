// The alerts and the dashboard ask only for what the nodes tell: an alert on a name that is not
// there never rings, and nobody notices.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { z } from 'zod';
import { CODES } from '../../core/src/errors.js';
import { METRICS, type MetricRow } from '../src/health/metrics.js';
import { TROUBLES } from '../src/health/standing.js';

const read = (name: string): string => readFileSync(`deploy/monitoring/${name}`, 'utf8');
const ROWS: Readonly<Record<string, MetricRow>> = METRICS;

/** What is wrong with the metrics that a text asks for. */
function faultsOf(text: string): readonly string[] {
  const faults: string[] = [];
  for (const [, name = '', suffix, labels = ''] of text.matchAll(
    /\b(busbar_[a-z_]+?)(_bucket|_sum|_count)?\b(?:\{([^}]*)\})?/g,
  )) {
    const row = ROWS[name];
    if (row === undefined || (row.type === 'histogram') !== (suffix !== undefined))
      faults.push(`${name}${suffix ?? ''}: no such series`);
    else if (row.help.startsWith('Deprecated name')) faults.push(`${name}: an old name`);
    for (const [, label = ''] of labels.matchAll(/(\w+) *=/g))
      if (!['node', 'instance'].includes(label) && row?.labels?.includes(label) !== true)
        faults.push(`${name}: no label ${label}`);
  }
  for (const [, kind = ''] of text.matchAll(/kind=\\?"([^"\\]*)/g))
    if (!TROUBLES.some((trouble) => trouble === kind)) faults.push(`no trouble ${kind}`);
  for (const [, code = ''] of text.matchAll(/code=\\?"([^"\\]*)/g))
    if (!Object.hasOwn(CODES, code)) faults.push(`no code ${code}`);
  return faults;
}

test('alerts: only metrics, labels and codes that exist; each says what to do', () => {
  const text = read('alerts.yml');
  assert.deepEqual(faultsOf(text), []);
  const alerts = text.split('- alert: ').slice(1);
  assert.ok(alerts.length > 8);
  for (const alert of alerts) assert.match(alert, /description: >-\n +\S/);
  for (const wrong of [
    'busbar_hight > 1',
    'busbar_rpc_seconds > 1',
    'busbar_rpc_ms_count > 1',
    'busbar_height{code="CLOCK_OFF"}',
    'busbar_degraded{code="CLOCK"}',
    'busbar_trouble{kind="asleep"}',
  ])
    assert.equal(faultsOf(wrong).length, 1, wrong);
});

/** The part of Grafana's schema of dashboards that ours uses (schemaVersion 36). */
const datasource = z.strictObject({ type: z.literal('prometheus'), uid: z.string() });
const gridPos = z.strictObject({
  ...{ h: z.int().min(1), w: z.int().min(1).max(24), x: z.int().min(0).max(23), y: z.int().min(0) },
});
const place = { id: z.int(), title: z.string(), gridPos };
const panel = z.strictObject({
  ...place,
  type: z.enum(['timeseries', 'stat']),
  description: z.string().optional(),
  datasource,
  transparent: z.boolean(),
  transformations: z.array(z.unknown()),
  repeatDirection: z.literal('h'),
  options: z.record(z.string(), z.unknown()),
  fieldConfig: z.strictObject({
    defaults: z.record(z.string(), z.unknown()),
    overrides: z.array(z.unknown()),
  }),
  targets: z
    .array(z.looseObject({ refId: z.string(), datasource, expr: z.string().min(1) }))
    .min(1),
});
const row = z.strictObject({
  ...place,
  type: z.literal('row'),
  collapsed: z.literal(false),
  panels: z.array(z.never()),
});
const dashboard = z.looseObject({
  uid: z.string().min(8).max(40),
  title: z.string(),
  schemaVersion: z.literal(36),
  panels: z.array(z.union([panel, row])),
});

test('dashboard: of the form that Grafana takes, and only of metrics that exist', () => {
  const text = read('dashboard.json');
  assert.deepEqual(faultsOf(text), []);
  const { panels } = dashboard.parse(JSON.parse(text));
  assert.equal(new Set(panels.map(({ id }) => id)).size, panels.length);
  const cells = panels.flatMap(({ gridPos: { x, y, w, h } }) =>
    Array.from({ length: w * h }, (_, i) => `${x + (i % w)}/${y + Math.floor(i / w)}`),
  );
  assert.equal(new Set(cells).size, cells.length, 'no panel lies on another');
  assert.ok(panels.every(({ gridPos: { x, w } }) => x + w <= 24));
});
