// The lines with which evcc charges a member's car when neighbours have power to spare.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useQuery } from '../console/kit/hooks.js';
import { wordsOf } from '../show/language.js';
import type { Home } from './books.js';

const words = wordsOf({
  en: {
    title: 'Charge your car with evcc',
    how:
      'Add these lines to evcc.yaml, in place of its tariffs. evcc then knows your expected ' +
      'prices for 48 hours, and its charging plans prefer the hours with neighbours’ power.',
    supplier:
      'Give the operator your supplier’s prices. Without them the cheap hours are only a guide, ' +
      'and the amounts a guess.',
    key: 'The key in these lines opens only your prices, and ends with your link.',
    copy: 'Copy',
    copied: 'Copied',
  },
  de: {
    title: 'Auto laden mit evcc',
    how:
      'Ersetzen Sie in evcc.yaml die Tarife durch diese Zeilen. evcc kennt dann Ihre erwarteten ' +
      'Preise für 48 Stunden, und seine Ladepläne bevorzugen die Stunden mit Nachbarstrom.',
    supplier:
      'Nennen Sie dem Betreiber die Preise Ihres Lieferanten. Ohne sie sind die günstigen ' +
      'Stunden nur ein Anhaltspunkt und die Beträge geschätzt.',
    key: 'Der Schlüssel in diesen Zeilen öffnet nur Ihre Preise und endet mit Ihrem Link.',
    copy: 'Kopieren',
    copied: 'Kopiert',
  },
  zh: {
    title: '用 evcc 给汽车充电',
    how:
      '请用以下几行替换 evcc.yaml 中的电价设置。evcc 即可获知您未来 48 小时的预计电价，' +
      '其充电计划会优先选择邻居有富余电力的时段。',
    supplier: '请把您的售电公司电价告知运营者。否则便宜时段仅供参考，金额也只是估计。',
    key: '其中的密钥只能读取您的电价，并随您的链接一同失效。',
    copy: '复制',
    copied: '已复制',
  },
});

export function EvccSettings({ home }: { readonly home: Home }): JSX.Element | null {
  const [isCopied, setCopied] = useState(false);
  const settings = useQuery('member_evcc', {}).data;
  const prices = home.prices[0]?.prices;
  if (settings === undefined || prices === undefined) return null;
  const text = `${settings.lines.join('\n')}\n`;
  const needsSupplier = !settings.hasSupplier && !prices.some(({ kind }) => kind === 'restBuy');
  const copy = (): void => void navigator.clipboard.writeText(text).then(() => setCopied(true));
  return (
    <details class="evcc">
      <summary>{words().title}</summary>
      <p class="small">{words().how}</p>
      <pre>{text}</pre>
      {/* A page without TLS has no clipboard. */}
      {navigator.clipboard && (
        <button type="button" class="soft" onClick={copy}>
          {isCopied ? words().copied : words().copy}
        </button>
      )}
      {needsSupplier && <p class="small">{words().supplier}</p>}
      <p class="small quiet">{words().key}</p>
    </details>
  );
}
