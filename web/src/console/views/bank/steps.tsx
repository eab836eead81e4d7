// The two steps of the billing checklist that concern the bank.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { Balances, Gaps } from './balances.js';
import { Collect } from './collect.js';
import { MailedStatements } from './mailed.js';
import { Statement, Topups } from './statement.js';
import { Unmatched } from './unmatched.js';

const words = selectWords(consolePart, 'bankSteps');

export const CollectStep = ({ run }: { readonly run: number }): JSX.Element => (
  <div class="bank bank-decisions">
    <p class="bank-nothing quiet">{words().nothing}</p>
    <Collect run={run} />
  </div>
);

export const MatchStep = (): JSX.Element => (
  <div class="bank">
    <p class="bank-line">
      <a href={hrefOf('bank')}>{words().show}</a>
    </p>
    <Statement />
    <Balances />
    <Gaps />
    <MailedStatements />
    <Topups />
    <Unmatched />
  </div>
);
