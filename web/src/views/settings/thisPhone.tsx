// What a phone shows that its home does not know yet: the code, a name, one button.
import { useState } from 'preact/hooks';
import { Lead } from '../../kit/lead.js';
import { refusalOf } from '../../kit/refusal.js';
import { wordsOf } from '../../show/language.js';
import type { Refused } from '../../source/call.js';
import { phoneCode } from '../../source/session.js';
import { pair } from './pair.js';

const words = wordsOf({
  en: {
    title: 'Connect this phone to your home',
    where: 'Get a code from your home’s page under Settings, or with “busbar home phone”.',
    code: 'Code',
    name: 'Name for this phone',
    phone: 'Phone',
    connect: 'Connect',
  },
  zh: {
    title: '把这部手机与您的家连接',
    where: '您的家会显示一个配对码：在其页面的“设置”中，或用命令 busbar home phone。',
    code: '配对码',
    name: '这部手机叫什么？',
    phone: '手机',
    connect: '连接',
  },
  de: {
    title: 'Dieses Handy mit Ihrem Haus verbinden',
    where:
      'Ihr Haus zeigt einen Code: auf seiner Seite unter Einstellungen, oder mit ' +
      '„busbar home phone“.',
    code: 'Code',
    name: 'Wie soll Ihr Haus dieses Handy nennen?',
    phone: 'Handy',
    connect: 'Verbinden',
  },
});

/** As people call it; browsers do not tell more. */
const guessedName = (): string =>
  /iPhone|iPad|Android|Mac|Windows|Linux/.exec(navigator.userAgent)?.[0] ?? words().phone;

export function ThisPhone() {
  const [said, say] = useState('');
  const { title, where, code, name, connect } = words();
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    say('');
    try {
      await pair(String(form.get('code')), String(form.get('name')));
    } catch (error) {
      say(refusalOf(error as Refused));
    }
  };
  return (
    <form onSubmit={submit}>
      <Lead text="{}" isWords>
        {title}
      </Lead>
      {phoneCode.value === '' && <p class="quiet">{where}</p>}
      <label class="field">
        <span>{code}</span>
        <input
          name="code"
          inputMode="numeric"
          autocomplete="one-time-code"
          required
          defaultValue={phoneCode.value}
        />
      </label>
      <label class="field">
        <span>{name}</span>
        <input name="name" maxLength={40} required defaultValue={guessedName()} />
      </label>
      <p class="field" role="status">
        {said}
      </p>
      <div class="actions">
        <button type="submit">{connect}</button>
      </div>
    </form>
  );
}
