// Where the prices of an index are fetched from.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, type ParamsOf } from '../../kit/api.js';
import { Form } from '../../kit/controls.js';
import { Select, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'priceSource');

export function PriceSource({ index }: { readonly index: string }): JSX.Element | null {
  const { data } = useQuery('tariffs_priceSource', {});
  const action = useAction();
  // A community has one source, which may be that of another index.
  if (data === undefined || (data.source?.index ?? index) !== index) return null;
  const chosen = data.source?.preset ?? 'none';
  const link = <a href={hrefOf('inbox')}>{words().status}</a>;
  if (chosen === 'custom')
    return (
      <p class="small quiet">
        {words().custom} {link}
      </p>
    );
  const save = ({ preset }: Values): void => {
    const params = { preset, index } as ParamsOf<'tariffs_setPriceSource'>;
    void action.run(() => call('tariffs_setPriceSource', params));
  };
  return (
    <Form onSubmit={save}>
      <Select
        label={words().label}
        hint={words().hint}
        name="preset"
        value={chosen}
        options={words().presets}
      />
      <div class="actions">
        <button type="submit" class="soft" disabled={action.isBusy}>
          {words().save}
        </button>
        {chosen !== 'none' && link}
      </div>
      <Notice of={action} />
    </Form>
  );
}
