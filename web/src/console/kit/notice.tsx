// Shows the progress or the failure of a query or an action.
import type { JSX } from 'preact';
import { wordsOf } from '../../show/language.js';
import type { Status } from './hooks.js';

const words = wordsOf({
  en: {
    busy: 'Working…',
    USAGE: 'Please check what you entered.',
    FILE_FORMAT: 'The file could not be read.',
    NOT_FOUND: 'Something that this step needs is missing.',
    CONFLICT: 'This does not fit what is already stored.',
    CHECK_FAILED: 'A check failed.',
    TOO_LARGE: 'This is larger than Busbar accepts.',
    NOT_READY: 'This is not possible yet.',
    NOT_ALLOWED: 'This is not allowed here.',
    PASSWORD_NEEDED: 'This step needs your password. Nothing was changed.',
    RPC_LIMIT: 'There were too many attempts. Please wait and try again.',
    RPC_UNREACHABLE: 'Busbar does not respond. Check that it is running, then try again.',
    STORE_WRITE: 'Busbar could not save this. Check that its disk has free space.',
    other: 'This step failed.',
  },
  de: {
    busy: 'Einen Moment …',
    USAGE: 'Bitte prüfen Sie Ihre Eingabe.',
    FILE_FORMAT: 'Die Datei ließ sich nicht lesen.',
    NOT_FOUND: 'Für diesen Schritt fehlt noch etwas.',
    CONFLICT: 'Das passt nicht zu den gespeicherten Daten.',
    CHECK_FAILED: 'Eine Prüfung ist fehlgeschlagen.',
    TOO_LARGE: 'Das ist größer, als Busbar annimmt.',
    NOT_READY: 'Das ist noch nicht möglich.',
    NOT_ALLOWED: 'Das ist hier nicht erlaubt.',
    PASSWORD_NEEDED: 'Dieser Schritt braucht Ihr Passwort. Nichts wurde geändert.',
    RPC_LIMIT: 'Zu viele Versuche. Bitte warten Sie und versuchen Sie es dann erneut.',
    RPC_UNREACHABLE:
      'Busbar antwortet nicht. Prüfen Sie, ob es läuft, und versuchen Sie es erneut.',
    STORE_WRITE: 'Busbar konnte nicht speichern. Prüfen Sie den freien Speicherplatz.',
    other: 'Dieser Schritt ist fehlgeschlagen.',
  },
  zh: {
    busy: '处理中…',
    USAGE: '请检查您输入的内容。',
    FILE_FORMAT: '无法读取该文件。',
    NOT_FOUND: '此步骤所需的内容尚缺。',
    CONFLICT: '这与已保存的数据不一致。',
    CHECK_FAILED: '有一项检查未通过。',
    TOO_LARGE: '超出了 Busbar 可接受的大小。',
    NOT_READY: '目前还不能进行此操作。',
    NOT_ALLOWED: '此处不允许该操作。',
    PASSWORD_NEEDED: '此步骤需要您的密码。未作任何更改。',
    RPC_LIMIT: '尝试次数过多，请稍后再试。',
    RPC_UNREACHABLE: 'Busbar 没有响应。请确认它正在运行，然后重试。',
    STORE_WRITE: 'Busbar 无法保存。请检查磁盘是否还有可用空间。',
    other: '此步骤未能完成。',
  },
});

export function Notice({ of }: { readonly of: Status }): JSX.Element | null {
  const { isBusy, progress, failure } = of;
  const texts: Readonly<Record<string, string>> = words();
  if (failure !== undefined)
    return (
      <p class="note alarm" role="alert">
        <b>{texts[failure.code] ?? words().other}</b> <span lang="en">{failure.message}</span>
      </p>
    );
  if (!isBusy) return null;
  return (
    <p class="busy" role="status">
      {words().busy}
      {progress && (
        <progress aria-label={words().busy} value={progress.done} max={progress.total} />
      )}
    </p>
  );
}
