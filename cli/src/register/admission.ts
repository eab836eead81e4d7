// `busbar admit --requests` and `--request N`: lists and admits the households that wait with an
// invitation (joining 4).
import {
  type AdmissionDialog,
  type AdmissionEvent,
  type AdmitHomeOptions,
  admitAgain,
  admitRequest,
  ageMs,
  kWh,
  listRequests,
} from '../../../community/src/members/admitHome.js';
import type { FactOptions } from '../../../community/src/members/meterBinding.js';
import { replacedText } from '../../../community/src/members/replaceKey.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { printDiagnostic, printFound, printJson, printLine } from '../../../platform/src/print.js';
import type { Actor, SubmitOptions } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

export async function printRequests(client: RpcClient, json: boolean): Promise<void> {
  const rows = await listRequests(client);
  if (json) return printJson({ requests: rows });
  printFound('Households waiting for admission', rows, [
    { title: 'request', of: (row) => row.number, right: true },
    { title: 'name', of: (row) => row.name },
    { title: 'digits', of: (row) => row.digits },
    { title: 'meter', of: (row) => row.request.number },
    { title: 'import kWh', of: (row) => kWh(row.request.importWh), right: true },
    { title: 'export kWh', of: (row) => kWh(row.request.exportWh), right: true },
    {
      title: 'read',
      of: (row) => `${Math.round(ageMs(row.request) / 60_000)} min ago`,
      right: true,
    },
  ]);
  if (rows.length > 0) printLine('To admit a household, run: busbar admit --request NUMBER');
}

export function warnOfUnknownBus(bus: string): void {
  printDiagnostic(
    `${bus === '' ? 'no --grid-node was given' : `no branch of the feeder leads to bus ${bus}`}: ` +
      "markets that check branch limits will reject the household's bids, and a neighbourhood " +
      'market places it at the root. It can name its bus with busbar meter enrol --grid-node',
  );
}

/** With --json, stdout holds only the result. */
const choosePrinter = ({ json }: SubmitOptions): ((text: string) => void) =>
  json === true ? printDiagnostic : printLine;

function printEvent(event: AdmissionEvent, print: (text: string) => void): void {
  switch (event.kind) {
    case 'request':
      print(`${event.name}, meter ${event.meter}, digits ${event.digits}`);
      break;
    case 'unknownBus':
      warnOfUnknownBus(event.bus);
      break;
    case 'admitted':
      print('admitted');
      break;
    case 'issued':
      print(`${event.money} ${event.currency} issued`);
      break;
    case 'notRegistered':
      printDiagnostic(`the household was not added to the member register: ${event.error.message}`);
      break;
    case 'bound':
      print(event.market === '' ? 'meter bound' : `meter bound in market ${event.market}`);
  }
}

const createDialog = (options: SubmitOptions): AdmissionDialog => ({
  report: (event) => printEvent(event, choosePrinter(options)),
  confirm: async (digits) =>
    (await confirmed(
      `Does the household read out the digits ${digits}? Type yes to admit it: `,
    )) !== false,
});

export async function admitHome(
  actor: Actor,
  number: number,
  options: AdmitHomeOptions,
): Promise<void> {
  const admitted = await admitRequest(actor, number, { ...options, dialog: createDialog(options) });
  if (options.json === true) printJson(admitted);
  else printLine(`account ${admitted.account}`);
}

/** Replaces the keys that a household has lost with those of its new request. */
export async function replaceHomeKeys(
  actor: Actor,
  number: number,
  options: SubmitOptions & FactOptions & { readonly account: string },
): Promise<void> {
  const dialog = createDialog(options);
  const { name, digits, isOfGateway, told } = await admitAgain(actor, number, {
    ...options,
    dialog,
  });
  const print = choosePrinter(options);
  print(replacedText(told));
  if (isOfGateway && told.state === 'replaced')
    print(
      "your gateway keeps the meter's key, so the household must run busbar home join once more",
    );
  if (options.json === true)
    printJson({ account: options.account, number: String(number), name, digits, ...told });
}
