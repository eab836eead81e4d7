// The views of which screens.long.test.ts takes pictures.
import type { Page } from 'playwright-core';
import type { Substitute, View } from './screen.js';

const FINGERPRINT: Substitute = [
  /\b[0-9a-f]{4}( [0-9a-f]{4}){7}\b/i,
  '0123 4567 89ab cdef 0123 4567 89ab cdef',
];
const VERSION: Substitute = [/Busbar \d[\w.-]+/, 'Busbar 1.0.0'];

const describeConsole = (path: string, opensWith: string, more: Partial<View> = {}): View => ({
  name: `console-${path}`,
  hash: `/${path}`,
  opensWith: `main :is(${opensWith})`,
  ...more,
});

export const OPEN_MONTH: readonly View[] = [
  describeConsole('data', '.calendar'),
  describeConsole('billing', '.checklist .list', {
    name: 'console-preview',
    prepare: (page) => page.locator('[data-step=preview] button').dispatchEvent('click'),
  }),
];

export const CLOSED_MONTH: readonly View[] = [
  describeConsole('overview', '.checklist .button', {
    manual: { path: 'docs/operators/console.png', height: 920 },
  }),
  describeConsole('energy', '.energy-view .drawing'),
  describeConsole('accounts', '.asset-change', { hasNoPicture: true }),
  describeConsole('members', '.roster'),
  describeConsole('members/1', '.facts', { name: 'console-member' }),
  describeConsole('inbox', '.action-rows', { hasNoPicture: true }),
  describeConsole('tariffs', '.tariffs .section'),
  describeConsole('billing', '.closed-run .list'),
  describeConsole('bank', '.bank .list'),
  describeConsole('settings', '[name=iban]'),
  describeConsole('backups', '.section .actions', { hasNoPicture: true }),
  describeConsole('access', '.attention', { substitutes: [[/:\d{4,5}\//, ':9300/']] }),
  describeConsole('experts', '.subjects'),
  describeConsole('neighbours', '.machine-name', { substitutes: [[/^\d+$/, '16']] }),
  describeConsole('explorer', '.list .chain-text', { hasNoPicture: true }),
];

export const PREPAID: readonly View[] = [
  describeConsole('points', '.columns .rows', { name: 'prepaid-points' }),
];

export const MEMBER: readonly View[] = [
  {
    name: 'member',
    opensWith: '.invoice',
    waitsFor: '.checks[data-state=done]',
  },
];

export const describeVerifier = (buffer: Buffer): View => ({
  name: 'verifier',
  prepare: (page) =>
    page.setInputFiles('[type=file]', { name: 'invoice.pdf', mimeType: '', buffer }),
  opensWith: '.verdict',
  substitutes: [FINGERPRINT, VERSION],
});

export const FIRST_START: readonly View[] = [
  { name: 'start-choice', opensWith: '.card' },
  { name: 'start-found', hash: 'found', opensWith: '[name=country]' },
];

/** A validator's count of checks depends on the draw, and the page has no line for a count of 0. */
async function openCommunity(page: Page): Promise<void> {
  await page.route('**', async (route) => {
    if (!route.request().postData()?.includes('chain_validators')) return route.fallback();
    const response = await route.fetch();
    const body = (await response.text()).replace(/"correct":"\d+"/, '"correct":"11"');
    return route.fulfill({ response, body });
  });
  await page.evaluate("location.hash = '/community'");
}

export const HOUSEHOLD: readonly View[] = [
  {
    name: 'household-today',
    opensWith: '.energy-chart',
    waitsFor: '.seal.proved',
    manual: { path: 'docs/households/today.png', height: 908 },
  },
  {
    name: 'household-market',
    hash: '/market',
    opensWith: '.worth, .day-curve',
    waitsFor: '.seal.proved, .day-curve',
  },
  {
    name: 'household-bill',
    hash: '/bill',
    opensWith: '.lead',
    waitsFor: '.seal.proved',
    manual: { path: 'docs/households/bill.png', height: 770 },
  },
  { name: 'household-community', prepare: openCommunity, opensWith: '.drawing' },
];
