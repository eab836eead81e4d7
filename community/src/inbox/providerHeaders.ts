// Tells the receiving provider's Authentication-Results headers (RFC 8601) from those that a sender
// has supplied, who can write any name into them (docs/spec/billing.md, "The inbox").
import ipaddr from 'ipaddr.js';

export interface MailHeaders {
  /** From the top down, with keys in lower case. */
  readonly headers: readonly { readonly key: string; readonly value: string }[];
}

/** A result such as `dkim=pass`, and then its properties. */
type Result = readonly string[];

interface ResultsHeader {
  /** Its position among the mail's headers. */
  readonly index: number;
  readonly server: string;
  readonly results: readonly Result[];
}

export interface OwnResults {
  readonly results: readonly Result[];
  /** A header with the provider's name reports that DMARC has failed. */
  readonly hasFailed: boolean;
}

/**
 * Splits a header at semicolons and then into words, without its comments. A server quotes what a
 * sender has chosen, so nothing inside a comment or a quoted string separates anything.
 */
function splitResults(header: string): string[][] {
  const parts = [''];
  let [depth, isQuoted] = [0, false];
  for (const [char] of header.toLowerCase().matchAll(/\\?./gs)) {
    let text = '';
    if (char === '"') isQuoted = !isQuoted;
    else if (isQuoted && depth > 0) {
      // Servers repeat the envelope's address in a comment, where its brackets would end that.
      // Such a header keeps only the server's name.
      if (char !== '(' && char !== ')') continue;
      parts.length = 1;
      break;
    } else if (isQuoted) text = char.replace(/[\s=]/, '_');
    else if (char === '(') depth++;
    else if (depth > 0) [depth, text] = [depth - Number(char === ')'), ' '];
    else if (char === ';') parts.push('');
    else text = char;
    parts[parts.length - 1] += text;
  }
  return parts.map((part) => part.replace(/\s+/g, ' ').replace(/ ?= ?/g, '=').trim().split(' '));
}

/** OpenDMARC adds `/JOBID` to its name. */
const listResultsHeaders = ({ headers }: MailHeaders): ResultsHeader[] =>
  headers.flatMap(({ key, value }, index) => {
    if (key !== 'authentication-results') return [];
    const [[name = ''] = [], ...results] = splitResults(value);
    return { index, server: name.split('/')[0] ?? '', results };
  });

const isWithin = (server: string, domain: string): boolean => `.${server}`.endsWith(`.${domain}`);

/** The domain under which a provider names its servers. */
const findProvider = (server: string): string =>
  /[^.]+\.((co|com|net|org|ac|or|gv)\.(?=..$))?[^.]+$/.exec(server)?.[0] ?? server;

const INTERNAL_RANGES = ['loopback', 'private', 'uniqueLocal', 'linkLocal'];

/**
 * Whether a Received header (RFC 5321, 4.4) records a step inside the provider. A sender chooses
 * the name with which it greets, but cannot remove its own address.
 */
function isInternalHop(received: string, provider: string): boolean {
  const text = received.toLowerCase().replace(/\s+/g, ' ').trim();
  if (/ with (utf8|e)?smtps?a\b/.test(text)) return false;
  if (text.startsWith('by ')) return true;
  const from = text.slice(0, Math.max(0, text.lastIndexOf(' by ')));
  const addresses = (from.replaceAll('ipv6:', ' ').match(/[\w.:]+/g) ?? []).flatMap((word) => {
    const address = word.replace(/^([\d.]+):\d+$/, '$1');
    return /:|\..+\..+\./.test(address) && ipaddr.isValid(address) ? ipaddr.process(address) : [];
  });
  if (addresses.length > 0) return addresses.every((one) => INTERNAL_RANGES.includes(one.range()));
  return / with lmtp/.test(text.slice(from.length)) || isWithin(from.split(' ')[1] ?? '', provider);
}

const listHops = ({ headers }: MailHeaders, provider: string) =>
  headers.flatMap(({ key, value }, index) =>
    key === 'received' ? { index, isInternal: isInternalHop(value, provider) } : [],
  );

/** iCloud writes its headers below all Received headers, but always ends them with this one. */
const LAST_SERVERS: Readonly<Record<string, string>> = { 'icloud.com': 'spf.icloud.com' };

const CHECKS = /^(dmarc|dkim|spf)=/;

const listChecks = (headers: readonly ResultsHeader[]): Result[] =>
  headers.flatMap(({ results }) => results).filter(([result = '']) => CHECKS.test(result));

/**
 * A provider puts its headers on top. `run` has all that follow each other under its domain, and
 * `proved` those of them that stand above the mail's entry into the provider, where no sender
 * can write. `isBelowEntry`: even the topmost does not.
 */
function readTop(mail: MailHeaders) {
  const all = listResultsHeaders(mail);
  const [top] = all;
  if (top === undefined) return undefined;
  const provider = findProvider(top.server);
  const hops = listHops(mail, provider);
  const nextHop = hops.find(({ index }) => index > top.index)?.index;
  const end = all.findIndex(
    ({ server, index }) => !isWithin(server, provider) || index > (nextHop ?? Infinity),
  );
  const run = end < 0 ? all : all.slice(0, end);
  const last = run.findIndex(({ server }) => server === LAST_SERVERS[provider]);
  const isBelowEntry = last < 0 && hops.some((hop) => hop.index < top.index && !hop.isInternal);
  const isEnclosed = !isBelowEntry && nextHop !== undefined;
  const proved = last >= 0 ? run.slice(0, last + 1) : isEnclosed ? run : [];
  return { all, top, provider, run, proved, isBelowEntry };
}

/**
 * A provider reports each check once, except for several signatures. This limits the harm where a
 * proxy makes all senders look like the provider's own machines.
 */
function listFirstResults(headers: readonly ResultsHeader[]): Result[] {
  const settled = new Set<string | undefined>();
  return headers.flatMap((header) => {
    const results = listChecks([header]).filter(([one]) => !settled.has(one?.split('=')[0]));
    for (const [one] of results) if (one !== 'dkim=pass') settled.add(one?.split('=')[0]);
    return results;
  });
}

/** Undefined if the server of that name, or one below it, has not checked the mail. */
export function findOwnResults(mail: MailHeaders, name: string): OwnResults | undefined {
  const read = readTop(mail);
  if (read === undefined || name === '') return undefined;
  const { all, top, provider, proved, isBelowEntry } = read;
  const isProved = proved.some(({ server }) => isWithin(server, name));
  // A provider removes a sender's headers with its exact name (RFC 8601, 5), but hardly others.
  const isTopOwn = top.server === name || (!isBelowEntry && isWithin(top.server, name));
  if (!isProved && !isTopOwn) return undefined;
  const named = all.filter(({ server }) => isWithin(server, provider));
  return {
    results: listFirstResults(isProved ? proved : [top]),
    hasFailed: listChecks(named).some(([result]) => result === 'dmarc=fail'),
  };
}

export interface Survey {
  /** The name to enter; undefined if no mail has one. */
  readonly server: string | undefined;
  /**
   * `appended`: the provider writes below the sender's headers. `mixed`: its checks are in headers
   * that a sender could have written. `partial`: it leaves some mails without any.
   */
  readonly flaw: 'appended' | 'mixed' | 'partial' | undefined;
}

/** What the mails, newest first, show of the provider. `name` is empty until it is entered. */
export function surveyProvider(mails: readonly MailHeaders[], name: string): Survey {
  const tops = mails.flatMap((mail) => {
    const read = readTop(mail);
    // Microsoft's headers have no name.
    return read === undefined || /^$|=/.test(read.top.server) ? [] : { mail, ...read };
  });
  const groups = [...Map.groupBy(tops, ({ provider }) => provider).values()];
  const own = name
    ? tops.filter(({ provider }) => provider === findProvider(name))
    : (groups.sort((a, b) => b.length - a.length)[0] ?? []);
  const [newest] = own;
  if (newest === undefined) return { server: undefined, flaw: undefined };
  const names = new Set(own.flatMap(({ run }) => run.map(({ server }) => server)));
  // A name with a number is that of one machine among many.
  const isShared = !newest.isBelowEntry && (names.size > 1 || /\d/.test(newest.top.server));
  const server = isShared ? newest.provider : newest.top.server;
  const isAppended = ({ mail, top }: typeof newest): boolean =>
    mail.headers.slice(0, top.index).some(({ key }) => key === 'from');
  const isMixed = ({ mail, run }: typeof newest): boolean =>
    listChecks(run).some(([result]) => result?.endsWith('=pass')) &&
    !findOwnResults(mail, server)?.results.some(([result]) => result?.endsWith('=pass'));
  // Mail that a customer of the same provider has handed in is often not checked.
  const isSkipped = (mail: MailHeaders): boolean =>
    !own.some((one) => one.mail === mail) &&
    listHops(mail, newest.provider).some(
      ({ index, isInternal }) =>
        !isInternal && !/smtps?a\b/i.test(mail.headers[index]?.value ?? ''),
    );
  if (own.filter(isAppended).length > own.length / 2) return { server, flaw: 'appended' };
  if (own.filter(isMixed).length > own.length / 2) return { server, flaw: 'mixed' };
  return { server, flaw: mails.some(isSkipped) ? 'partial' : undefined };
}
