// Commands and the console share their checks. Where a refusal advises a command or an option for
// something that the console offers too, the console says it in its own terms.

const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  [/end it with to=DAY/, 'give it a last day'],
  [/ name=NAME$/, ' a name'],
  [/ \(--force erases anyway\)$/, ''],
  [/give --param$/, 'all prices are as before'],
  [/^--from is too early/, 'the first day is too early'],
  [/Use --param price=\S+ for the midpoint of each tariff band, or upgrade/, 'Upgrade'],
  [/: busbar sharing close$/, ', in the view Invoices'],
  [/see `busbar why`, then repeat this command/, 'see the view Machines, then repeat this step'],
  [/list the waiting requests with busbar admit --requests$/, 'reload the page'],
  [/give --max-import and --max-export in kW$/, 'enter it in kW'],
  [/repeat this command with --import and --export$/, 'open the request again to enter it'],
  [/; check again with: busbar rpc .*$/, ': reload the page in a minute, before you repeat this'],
];

export const rewordAdvice = (message: string): string =>
  REWORDINGS.reduce((text, [advice, instead]) => text.replace(advice, instead), message);
