// The verifier: one HTML file that checks invoices without a network (docs/households/verifier.md).
import { effect } from '@preact/signals';
import { type JSX, render } from 'preact';
import { useSentence } from '../console/kit/explained.js';
import { LanguageChoice } from '../kit/languageChoice.js';
import { language, loadWords } from '../show/language.js';
import { unit } from '../show/numbers.js';
import { Fingerprints } from './fingerprints.js';
import { payload } from './payload.js';
import { addFiles, canRemember, entries, forgetAll, memory, progress } from './session.js';
import { Verdict } from './verdict.js';
import { words } from './words.js';

function takeChosen({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void {
  addFiles([...(currentTarget.files ?? [])]);
  // The same file can be chosen again.
  currentTarget.value = '';
}

function Drop(): JSX.Element {
  const { done, total } = progress.value;
  return (
    <div class="intake">
      <label class="drop">
        <span role="status">
          {total > 0 ? words().checking({ at: Math.min(done + 1, total), total }) : words().drop}
        </span>
        <span class="button">{words().choose}</span>
        <input class="sr" type="file" multiple onChange={takeChosen} />
      </label>
      {!canRemember.value && <p class="note">{words().forgetful}</p>}
    </div>
  );
}

function About(): JSX.Element {
  const { about } = words();
  const { communities, invoices } = memory.value;
  return (
    <footer class="small quiet">
      <p>{about.checks}</p>
      <p>{about.limits}</p>
      {communities.length > 0 && (
        <details>
          <summary>{about.memory({ count: invoices.length })}</summary>
          <p>{about.forgetting}</p>
          <button
            type="button"
            class="soft"
            disabled={progress.value.total > 0}
            onClick={forgetAll}
          >
            {about.forget}
          </button>
        </details>
      )}
      <details>
        <summary>{about.licences({ version: payload.version })}</summary>
        <pre lang="en">{payload.licences}</pre>
      </details>
    </footer>
  );
}

function App(): JSX.Element {
  // This loads the texts of findings before the first verdict needs them.
  useSentence();
  return (
    <div class="verifier">
      <header>
        <h1>{words().title}</h1>
        <LanguageChoice label={words().language} />
        <p class="quiet">{words().lead}</p>
      </header>
      <main aria-busy={progress.value.total > 0}>
        <Drop />
        <Fingerprints />
        <div class="verdicts" aria-live="polite">
          {entries.value.map((entry) => (
            <Verdict key={entry.id} entry={entry} />
          ))}
        </div>
      </main>
      <About />
    </div>
  );
}

// A file of balances or a finding names no time zone, so its times are the reader's.
unit.value = { ...unit.value, timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone };

// A file that misses the box must not replace the page.
document.addEventListener('dragover', (event) => event.preventDefault());
document.addEventListener('drop', (event) => {
  event.preventDefault();
  addFiles([...(event.dataTransfer?.files ?? [])]);
});

void loadWords().then(() => {
  effect(() => {
    document.documentElement.lang = language.value;
    document.title = `${words().title} · Busbar`;
  });
  document.body.replaceChildren();
  render(<App />, document.body);
});
