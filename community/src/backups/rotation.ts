// Decides which backups are kept: few enough for a small disk, and reaching back half a year.

const NEWEST = 3;
const DAYS = 5;
const MONTHS = 6;

/** Of backups sorted newest first: all but the newest, and the last of recent days and months. */
export function selectSurplus<Backup extends { readonly madeMs: number }>(
  backups: readonly Backup[],
): Backup[] {
  const selectLast = (dateChars: number, count: number): Backup[] => {
    const formatDate = ({ madeMs }: Backup) => new Date(madeMs).toISOString().slice(0, dateChars);
    const dates = backups.map(formatDate);
    return backups.filter((_, i) => dates[i] !== dates[i - 1]).slice(0, count);
  };
  const kept = new Set([
    ...backups.slice(0, NEWEST),
    ...selectLast('2026-01-01'.length, DAYS),
    ...selectLast('2026-01'.length, MONTHS),
  ]);
  return backups.filter((backup) => !kept.has(backup));
}
