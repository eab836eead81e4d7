// Which Authentication-Results headers vouch for a sender (RFC 8601).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeSender, type SenderPolicy } from '../src/inbox/senderCheck.js';

const SENDER = 'data@grid.example';
const POLICY = { senders: [SENDER, '@hub.grid.example'], authServer: 'mx.test', isClosed: false };

function judge(results: string | undefined, from = [SENDER], policy: SenderPolicy = POLICY) {
  const { distrust } = judgeSender({ from, results }, policy);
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
