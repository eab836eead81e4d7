// Asks once more before money moves: what it costs, then one button. Says what went wrong in place.
import { useState } from 'preact/hooks';
import type { MyDraft } from '../../../../../client/src/my/my.js';
import { Sheet } from '../../../kit/sheet.js';
import { refusalOf } from '../../../kit/refusal.js';
import { my, type Refused } from '../../../source/call.js';

export interface Deed {
  readonly title: string;
  readonly text: string;
  readonly draft: MyDraft;
}

interface SureProps extends Deed {
  /** `isDone`: it was sent. */
  readonly onClose: (isDone: boolean) => void;
}

export function Sure({ title, text, draft, onClose }: SureProps) {
  const [trouble, say] = useState('');
  const [isBusy, wait] = useState(false);
  const send = async (): Promise<void> => {
    wait(true);
    try {
      await my('my_send', draft);
      onClose(true);
    } catch (error) {
      say(refusalOf(error as Refused));
      wait(false);
    }
  };
  return (
    <Sheet title={title} onClose={() => onClose(false)}>
      <p>{text}</p>
      <p role="status" class="alarm">
        {trouble}
      </p>
      <div class="actions">
        <button disabled={isBusy} onClick={() => void send()}>
          {title}
        </button>
      </div>
    </Sheet>
  );
}
