// Sets of weekdays as bits, Monday being bit 0, and as people write them: "sat-sun", "mon+thu".

const NAMES = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

export const ALL_WEEKDAYS = 127;
export const WEEKDAYS_EXPECTED = 'expected weekdays such as sat, mon-fri or mon+thu';

/** A range may pass Sunday. Undefined where the text is anything else. */
export function parseWeekdays(text: string): number | undefined {
  let weekdays = 0;
  for (const range of text.toLowerCase().split('+')) {
    const ends = range.split('-').map((name) => NAMES.indexOf(name));
    const [first = -1, last = first] = ends;
    if (ends.length > 2 || ends.includes(-1)) return undefined;
    for (let day = first; day !== last; day = (day + 1) % 7) weekdays |= 1 << day;
    weekdays |= 1 << last;
  }
  return weekdays;
}

export const formatWeekdays = (weekdays: number): string =>
  NAMES.filter((_, day) => (weekdays & (1 << day)) !== 0).join('+');
