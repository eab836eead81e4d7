// Gives the register of an earlier release the settings of a new one, where that changes nothing
// that is billed. Closed days are corrected only after the operator has seen what that would do.
import type { RegisterExtension } from '../register/extension.js';

const SAFE_VALUES = `
INSERT OR REPLACE INTO meta SELECT 'netsDocuments', 'false' WHERE EXISTS (SELECT 1 FROM documents)
  AND NOT EXISTS (SELECT 1 FROM meta WHERE name = 'netsDocuments' AND value != 'null');
UPDATE meta SET value = json_remove(value, '$.billsByMember', '$.asksBeforeImport',
  '$.asksWhenUnsure', '$.checksTables', '$.asksBeforeClose', '$.asksBeforeTopup',
  '$.awaitsConfirmation', '$.awaitsRecoveryCopy', '$.delaysErasure') WHERE name = 'schedule';
UPDATE meta SET value = json_set(json_remove(value, '$.onDifference'),
  '$.closedDays', iif(isClosed AND value ->> 'closedDays' IS NOT 'correct', 'keep', 'correct'),
  '$.roundsFromDay', min(openDay, coalesce(value ->> 'roundsFromDay', openDay)))
FROM (SELECT count(*) > 0 AS isClosed, coalesce(max(lastDay) + 1, 0) AS openDay FROM runs)
WHERE name = 'settings';
`;

export const SAFE_SETTINGS: RegisterExtension = { name: 'safeSettings', migrations: [SAFE_VALUES] };
