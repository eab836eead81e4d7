// Which Authentication-Results headers vouch for a sender (RFC 8601).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeSender, type SenderPolicy } from '../src/inbox/senderCheck.js';

const SENDER = 'data@grid.example';
const POLICY = { senders: [SENDER, '@hub.grid.example'], authServer: 'mx.test', isClosed: false };

function judge(results: string | undefined, from = [SENDER], policy: SenderPolicy = POLICY) {
  const headers = results === undefined ? [] : [{ key: 'authentication-results', value: results }];
  const { distrust } = judgeSender({ from, headers }, policy);
  return distrust?.reason.replace('errors.inbox.', '') ?? 'trusted';
}

const HEADERS: Readonly<Record<string, readonly string[]>> = {
  trusted: [
    // Gmail
    `mx.test;\r\n       dkim=pass header.i=@grid.example header.s=s1 header.b="Ab/c+d=";
       spf=pass (google.com: domain of ${SENDER} designates 192.0.2.1 as permitted sender)
       smtp.mailfrom=${SENDER}; dmarc=pass (p=REJECT sp=REJECT dis=NONE) header.from=grid.example`,
    // OpenDMARC, and OpenDKIM
    'mx.test; dmarc=pass (p=none dis=none) header.from=grid.example',
    `mx.test;\n\tdkim=pass (2048-bit key; unprotected) header.d=grid.example
\theader.i=@grid.example header.a=rsa-sha256 header.s=s1 header.b=AbCd;\n\tdkim-atps=neutral`,
    // rspamd
    `mx.test;\n\tdkim=none;\n\tdmarc=none;\n\tspf=pass (mx.test: domain of "${SENDER}" designates
\t192.0.2.1 as permitted sender) smtp.mailfrom="${SENDER}"`,
    'MX.test 1; DKIM = pass header.d = Grid.Example',
    'mx.test; dkim=fail header.d=other.example; dkim=pass header.d=grid.example',
  ],
  unvouched: [
    'mx.test; none',
    'mx.test; dkim=fail header.d=grid.example; spf=softfail smtp.mailfrom=grid.example',
    'mx.test; spf=pass smtp.mailfrom=grid.example; dmarc=fail header.from=grid.example',
    'mx.test; dkim=pass header.d=other.example; dkim=fail header.d=grid.example',
    'mx.test; spf=pass smtp.helo=grid.example',
    'mx.test; dkim=pass header.d=rid.example',
    'mx.test; dkim=pass header.d=example',
    'mx.test; dkim=pass header.d=grid.example.other.example',
    'mx.test; dkim=pass header.d=other.example header.i=grid.example@other.example',
    'mx.test; spf=fail (a; dkim=pass header.d=grid.example ) smtp.mailfrom=other.example',
    'mx.test; spf=fail (a (b) ; dkim=pass header.d=grid.example ) smtp.mailfrom=other.example',
    'mx.test; spf=fail (a \\) ; dkim=pass header.d=grid.example ) smtp.mailfrom=other.example',
    'mx.test; spf=fail smtp.mailfrom="; dkim=pass header.d=grid.example "@other.example',
    'mx.test; spf=fail smtp.mailfrom="\\"; dkim=pass header.d=grid.example "@other.example',
    'mx.test; spf=pass smtp.mailfrom="a@grid.example "@other.example',
    'mx.test; spf=pass smtp.mailfrom="a@grid.example"@other.example',
    'mx.test; spf=pass smtp.mailfrom="a smtp.mailfrom=grid.example b"@other.example',
    // Gmail and rspamd repeat the envelope's address in a comment, which a bracket in it ends.
    `mx.test; spf=none (domain of "a) ; dkim=pass header.d=grid.example (b"@other.example has
       no record) smtp.mailfrom="a) ; dkim=pass header.d=grid.example (b"@other.example`,
    'mx.test; arc=pass (i=1 dkim=pass header.d=grid.example)',
  ],
  unchecked: [
    'other.test; dkim=pass header.d=grid.example',
    'mx.test.other.test; dkim=pass header.d=grid.example',
    '(mx.test) other.test; dkim=pass header.d=grid.example',
    'dkim=pass header.d=grid.example',
    '',
  ],
};

for (const [verdict, headers] of Object.entries(HEADERS))
  test(`headers that leave an allowed sender ${verdict}`, () => {
    assert.deepEqual(
      headers.filter((header) => judge(header) !== verdict),
      [],
    );
  });

test('only one allowed address in From is no stranger', () => {
  const passed = 'mx.test; dkim=pass header.d=grid.example';
  for (const from of ['Data@Grid.example', 'any@hub.grid.example'])
    assert.equal(judge(passed, [from]), 'trusted', from);
  for (const from of [
    [],
    [SENDER, SENDER],
    ['a@other.example', 'a@hub.grid.example'],
    ['other@grid.example'],
    ['data@grid.example.other.example'],
    ['data@gr\u0456d.example'],
    ['a@sub.hub.grid.example'],
    ['hub.grid.example'],
  ])
    assert.equal(judge(passed, from), 'stranger', from.join());
});

test('a closed mailbox needs no header, but an allowed sender', () => {
  const closed = { ...POLICY, authServer: '', isClosed: true };
  assert.equal(judge(undefined), 'unchecked');
  assert.equal(judge(undefined, [SENDER], closed), 'trusted');
  assert.equal(judge(undefined, ['a@other.example'], closed), 'stranger');
});

const ENTRY = 'from mail.grid.example (mail.grid.example [192.0.2.1]) by mx.host.example';
const INSIDE = 'from mx4.host.example (localhost [127.0.0.1]) by store.internal with ESMTP';
const NO_POLICY = 'host.example; dmarc=none header.from=grid.example';
const SIGNED = 'host.example; dkim=pass header.d=grid.example';
const describeIcloud = (result: string): string[] => [
  'from smtpin-11 by mailgateway-5 with SMTP',
  ENTRY,
  'by mail.grid.example',
  'bimi.icloud.com; bimi=none',
  'dmarc.icloud.com; dmarc=none header.from=grid.example',
  `dkim-verifier.icloud.com; dkim=${result} header.d=grid.example`,
  'spf.icloud.com; spf=none smtp.mailfrom=grid.example',
];

/** Each has its verdict, the name in the source, and its headers from the top down. */
const MAILS: readonly (readonly [string, string, ...string[]])[] = [
  ['trusted', 'host.example', NO_POLICY, SIGNED, ENTRY],
  ['trusted', 'host.example', INSIDE, 'mx4.host.example; bimi=none', `mx4.${SIGNED}`, ENTRY],
  ['trusted', 'host.example', 'by 2001:db8::1 with SMTP', `atlas12.${SIGNED}`, ENTRY],
  ['trusted', 'host.example', ENTRY, SIGNED],
  ['trusted', 'icloud.com', ...describeIcloud('pass')],
  // Release 0.10.0 suggested this name.
  ['trusted', 'bimi.icloud.com', ...describeIcloud('pass')],
  ['unvouched', 'host.example', SIGNED, 'host.example; dmarc=fail header.from=grid.example', ENTRY],
  // In the rest, the sender has written the header that passes.
  ['unvouched', 'host.example', NO_POLICY, ENTRY, SIGNED, ENTRY],
  ['unvouched', 'host.example', NO_POLICY, SIGNED],
  ['unvouched', 'host.example', INSIDE, ENTRY, NO_POLICY, SIGNED, ENTRY],
  ...[
    'from mx.host.example (unknown [192.0.2.1]) by mx.host.example',
    'from [10.0.0.1] (unknown [IPv6:2001:db8::1]) by mx.host.example',
    'from [192.0.2.1] (port=4711 helo=[127.0.0.1]) by mx.host.example with esmtp',
    'from webmail (localhost [127.0.0.1]) by mx.host.example with ESMTPSA',
    'from mail.other.example by mx.host.example',
  ].map((hop) => ['unvouched', 'host.example', hop, NO_POLICY, SIGNED, ENTRY] as const),
  ['unvouched', 'host.example', INSIDE, 'host.example; dkim=none', SIGNED, ENTRY],
  [
    'unvouched',
    'icloud.com',
    ...describeIcloud('none'),
    SIGNED.replace('host.example', 'icloud.com'),
  ],
  ['unchecked', 'host.example', ENTRY, `a.${SIGNED}`, ENTRY],
  ['unchecked', 'host.example', `other${SIGNED}`, ENTRY],
  ['unchecked', 'host.example', 'other.example; none', SIGNED, ENTRY],
  ['unchecked', 'host.example', ...describeIcloud('none'), SIGNED],
];

test('of several headers, only those count that no sender can have written', () => {
  for (const [verdict, authServer, ...values] of MAILS) {
    const headers = values.map((value) => ({
      key: /^(from|by) /.test(value) ? 'received' : 'authentication-results',
      value,
    }));
    const { distrust } = judgeSender({ from: [SENDER], headers }, { ...POLICY, authServer });
    assert.equal(distrust?.reason.split('.').at(-1) ?? 'trusted', verdict, values.join('\n'));
  }
});
