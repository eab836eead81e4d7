// Says what this browser has checked, what a page cannot check, and how to check without it.
import type { JSX } from 'preact';
import { formatFingerprint } from '../../../bills/src/document/fingerprint.js';
import { memberPart } from '../../../messages/generated/member.js';
import { call } from '../console/kit/api.js';
import { formatTime } from '../console/kit/format.js';
import { useAction } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { selectWords } from '../show/language.js';
import { saveFile } from '../source/save.js';
import { canRemember, type Home, report, saveEvidence } from './books.js';
import { listOpenFindings } from './check/memory.js';
import { FindingText } from './findings.js';
import { linkedChain } from './link.js';

const words = selectWords(memberPart, 'checks');

export function CheckFailure(): JSX.Element | null {
  if (report.value.state !== 'failed') return null;
  return (
    <p class="note" role="alert">
      {words().failed}
    </p>
  );
}

function OwnCheck(): JSX.Element {
  const action = useAction();
  const save = async (): Promise<void> =>
    saveFile('genesis.json', 'application/json', (await call('member_genesis', {})).text);
  return (
    <details>
      <summary>{words().how}</summary>
      <p class="small">{words().steps}</p>
      <p>
        <a class="button soft" href="busbar-verify.html" download>
          {words().verifier}
        </a>
      </p>
      <p class="small quiet">
        {words().chain}{' '}
        <code>{formatFingerprint(linkedChain.value || report.value.memory.chain)}</code>
      </p>
      <p class="small quiet">{words().genesisWhy}</p>
      <button type="button" class="soft" onClick={() => action.run(save)}>
        {words().genesis}
      </button>
      <Notice of={action} />
    </details>
  );
}

export function Checks({ home }: { readonly home: Home }): JSX.Element {
  const { state, memory } = report.value;
  const past = memory.findings.filter(({ end }) => end !== undefined);
  const restore = past.filter(({ end }) => end === 'harmless').at(-1);
  const isFound = listOpenFindings(memory).length > 0 && state !== 'running';
  const hasOthers = memory.invoices.some(({ member }) => member !== home.member.id);
  return (
    <section class="section checks" data-state={state}>
      <header>
        <h2>{words().title}</h2>
      </header>
      <p role="status">{words()[isFound ? 'found' : state]}</p>
      {restore && !isFound && <p>{words().restored({ date: formatTime(restore.foundMs) })}</p>}
      {!canRemember.value && <p class="note">{words().forgetful}</p>}
      {hasOthers && <p class="note">{words().others}</p>}
      <p class="small quiet">{words().limit}</p>
      <OwnCheck />
      {past.length > 0 && (
        <details>
          <summary>{words().past}</summary>
          {past.map((finding) => (
            <p key={`${finding.foundMs} ${finding.kind} ${finding.invoice?.number}`} class="small">
              <FindingText finding={finding} /> {words()[finding.end ?? 'dismissed']}
            </p>
          ))}
          <button type="button" class="soft" onClick={saveEvidence}>
            {words().save}
          </button>
        </details>
      )}
    </section>
  );
}
