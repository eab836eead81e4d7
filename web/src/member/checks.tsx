// Says what this browser has checked, what a page cannot check, and how to check without it.
import type { JSX } from 'preact';
import { call } from '../console/kit/api.js';
import { formatTime } from '../console/kit/format.js';
import { useAction } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { wordsOf } from '../show/language.js';
import { saveFile } from '../source/save.js';
import { canRemember, type Home, report, saveEvidence } from './books.js';
import { listOpenFindings } from './check/memory.js';
import { FindingText } from './findings.js';
import { linkedChain } from './link.js';

const words = wordsOf({
  en: {
    title: 'Checks',
    running: 'Your browser is checking the community’s books…',
    done:
      'Your browser has checked the community’s signed record. On every visit it demands proof ' +
      'that nothing it has seen was changed.',
    found: 'Your browser has found a problem: see the top of this page.',
    failed:
      'Your browser could not check the books, because the community’s computer gave no valid ' +
      'proof. Reload the page; if this stays, tell the operator.',
    forgetful: 'This browser stores nothing, so it cannot compare with an earlier visit.',
    others:
      'This browser also remembers invoices from another personal link. They are kept, but ' +
      'cannot be checked with this one.',
    limit:
      'The operator also sends you this page, and a page cannot expose an operator who alters ' +
      'the page itself.',
    how: 'Check an invoice without this page',
    steps:
      'Install Busbar, save the invoice and the genesis file, and run this command. Compare the ' +
      'genesis file with a neighbour’s, or keep the copy from when you joined.',
    genesis: 'Save the genesis file',
    chain: 'Its chain id must be:',
    past: 'Earlier findings',
    recovered: 'Resolved: the record has caught up, and nothing was lost.',
    harmless: 'Your invoices were proved again, and are unchanged.',
    restored: (date: string) =>
      `On ${date} your browser noticed that the record had lost entries, as it does when a ` +
      'backup is restored. The invoices that it had seen are unchanged.',
    dismissed: 'You accepted this.',
    save: 'Save the evidence',
  },
  de: {
    title: 'Prüfung',
    running: 'Ihr Browser prüft die Bücher der Gemeinschaft …',
    done:
      'Ihr Browser hat die signierte Aufzeichnung der Gemeinschaft geprüft. Bei jedem Besuch ' +
      'verlangt er den Beweis, dass nichts geändert wurde, was er schon gesehen hat.',
    found: 'Ihr Browser hat ein Problem gefunden: Es steht oben auf dieser Seite.',
    failed:
      'Ihr Browser konnte die Bücher nicht prüfen, weil der Rechner der Gemeinschaft keinen ' +
      'gültigen Beweis lieferte. Laden Sie die Seite neu; bleibt es so, sagen Sie es dem ' +
      'Betreiber.',
    forgetful: 'Dieser Browser speichert nichts und kann daher nicht mit früher vergleichen.',
    others:
      'Dieser Browser kennt auch Rechnungen eines anderen persönlichen Links. Sie bleiben ' +
      'gespeichert, lassen sich mit diesem aber nicht prüfen.',
    limit:
      'Auch diese Seite kommt vom Betreiber, und eine Seite kann keinen Betreiber entlarven, der ' +
      'die Seite selbst verändert.',
    how: 'Eine Rechnung ohne diese Seite prüfen',
    steps:
      'Installieren Sie Busbar, speichern Sie Rechnung und Genesis-Datei, und führen Sie diesen ' +
      'Befehl aus. Vergleichen Sie die Genesis-Datei mit der eines Nachbarn, oder behalten Sie ' +
      'die Kopie von Ihrem Beitritt.',
    genesis: 'Genesis-Datei speichern',
    chain: 'Ihre Ketten-ID muss lauten:',
    past: 'Frühere Befunde',
    recovered: 'Erledigt: Die Aufzeichnung hat aufgeholt, nichts ging verloren.',
    harmless: 'Ihre Rechnungen wurden erneut geprüft und sind unverändert.',
    restored: (date) =>
      `Am ${date} fehlten in der Aufzeichnung Einträge, wie es nach dem Einspielen einer ` +
      'Sicherung vorkommt. Die Rechnungen, die Ihr Browser kannte, sind unverändert.',
    dismissed: 'Von Ihnen übernommen.',
    save: 'Belege speichern',
  },
  zh: {
    title: '核验',
    running: '您的浏览器正在核验社区账本…',
    done: '您的浏览器已核验社区的签名记录。每次访问时，它都会要求证明之前看到的内容没有被更改。',
    found: '您的浏览器发现了问题，请查看页面顶部。',
    failed:
      '社区的计算机没有提供有效证明，浏览器无法核验账本。请刷新页面；如仍如此，请告知运营者。',
    forgetful: '本浏览器不保存任何内容，因此无法与之前的访问比较。',
    others: '本浏览器还记得另一个个人链接的账单。它们会被保留，但无法用当前链接核验。',
    limit: '本页面同样由运营者提供；如果运营者篡改页面本身，页面无法揭露。',
    how: '不依赖本页面核验账单',
    steps:
      '安装 Busbar，保存账单和创世文件，然后运行以下命令。请与邻居的创世文件比对，' +
      '或使用您加入时保存的副本。',
    genesis: '保存创世文件',
    chain: '它的链 ID 必须是：',
    past: '以往发现的问题',
    recovered: '已解决：记录已补齐，没有任何损失。',
    harmless: '您的账单已重新核验，没有变化。',
    restored: (date) =>
      `${date}，浏览器发现记录丢失了部分条目，从备份恢复时会出现这种情况。` +
      '它之前看到的账单没有变化。',
    dismissed: '您已接受。',
    save: '保存证据',
  },
});

export function CheckFailure(): JSX.Element | null {
  if (report.value.state !== 'failed') return null;
  return (
    <p class="note" role="alert">
      {words().failed}
    </p>
  );
}

function OwnCheck({ home }: { readonly home: Home }): JSX.Element {
  const action = useAction();
  const save = async (): Promise<void> =>
    saveFile('genesis.json', 'application/json', (await call('member_genesis', {})).text);
  const file = `${home.invoices[0]?.number ?? 'invoice'}.pdf`;
  return (
    <details>
      <summary>{words().how}</summary>
      <p class="small">{words().steps}</p>
      <p class="command small">
        <code>busbar verify {file} --genesis genesis.json</code>
      </p>
      <p class="small quiet">
        {words().chain} <code>{linkedChain.value || report.value.memory.chain}</code>
      </p>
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
      {restore && !isFound && <p>{words().restored(formatTime(restore.foundMs))}</p>}
      {!canRemember.value && <p class="note">{words().forgetful}</p>}
      {hasOthers && <p class="note">{words().others}</p>}
      <p class="small quiet">{words().limit}</p>
      <OwnCheck home={home} />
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
