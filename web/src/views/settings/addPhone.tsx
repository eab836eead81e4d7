// What the owner holds up to a new phone: a code to scan, and the same to type.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import { QrCode } from '../../kit/qrCode.js';
import { Sheet } from '../../kit/sheet.js';
import { refusalOf } from '../../kit/refusal.js';
import { my, type Refused } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { phoneWords } from './phoneWords.js';

type Code = MyMethods['my_phone_add']['result'];

const Shown = ({ code }: { readonly code: Code }) => {
  const { scan, orType, warns } = phoneWords();
  return (
    <>
      <p>{scan}</p>
      <p class="field">
        <QrCode text={code.link} label={scan} />
      </p>
      <p class="field">{orType({ address: code.address })}</p>
      <p class="lead">
        <strong>{code.code.replace(/...(?=.)/g, '$&\u00A0')}</strong>
      </p>
      <p class="small quiet">
        {warns} <b>{code.fingerprint}</b>
      </p>
    </>
  );
};

/** The home runs, and cannot be reached by phones (home/src/phones). */
function whyOf(trouble: Refused): string {
  const { noNetwork, noPort } = phoneWords();
  const { missing } = trouble.data;
  return missing === 'network' ? noNetwork : missing === 'port' ? noPort : refusalOf(trouble);
}

interface AddPhoneProps {
  /** Ids of the phones that were there before. */
  readonly known: readonly string[];
  readonly onClose: () => void;
}

export function AddPhone({ known, onClose }: AddPhoneProps) {
  const [code, show] = useState<Code>();
  const [trouble, say] = useState<Refused>();
  const { phones = [], until = null } = useMy('my_phones', {}).value ?? {};
  const seen = useRef('');
  const { add, added, over, anew, wait } = phoneWords();
  const ask = (): void => void my('my_phone_add', {}).then(show, say);
  useEffect(ask, []);
  const fresh = phones.find(({ id }) => !known.includes(id));
  // The home waited for a phone with this code, and does not any more.
  if (until !== null && until === code?.until) seen.current = until;
  const isOver = code !== undefined && seen.current === code.until && until !== code.until;
  return (
    <Sheet title={add} onClose={onClose}>
      {code !== undefined && fresh === undefined && !isOver && <Shown code={code} />}
      <div role="status">
        {code === undefined && trouble === undefined && <p class="quiet">{wait}</p>}
        {fresh !== undefined && <p>{added({ name: fresh.name })}</p>}
        {fresh === undefined && isOver && <p>{over}</p>}
        {trouble !== undefined && <p>{whyOf(trouble)}</p>}
      </div>
      {fresh === undefined && isOver && (
        <div class="actions">
          <button onClick={ask}>{anew}</button>
        </div>
      )}
    </Sheet>
  );
}
