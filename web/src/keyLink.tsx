// The way to the key that this browser has, or may have, where no program of a home answers.
import { KeyRound } from 'lucide-preact';
import { wordsOf } from './show/language.js';
import { keptKey, ownHome } from './source/ownKey.js';
import { hrefOf } from './source/route.js';

const words = wordsOf({
  en: { use: 'Use my key here', open: 'Open my key' },
  zh: { use: '在此使用我的密钥', open: '打开我的密钥' },
  de: { use: 'Meinen Schlüssel hier nutzen', open: 'Meinen Schlüssel öffnen' },
});

export function KeyLink() {
  const key = keptKey.value;
  const { use, open } = words();
  return (
    <a class="quiet with-icon" href={hrefOf('keys')}>
      <KeyRound aria-hidden="true" />
      {key === null ? use : ownHome.value === undefined ? open : <bdi>{key.name}</bdi>}
    </a>
  );
}
