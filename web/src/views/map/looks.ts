// What only the map looks like. It stands here and not in the style sheet, which every first view
// has to load.
const ICON = { width: '16px', height: '16px', marginRight: '4px', verticalAlign: '-3px' };
const BAR = { display: 'block', height: '8px' };

export const LOOKS = {
  row: { display: 'flex' },
  words: { flex: 1, minWidth: 0, paddingTop: '16px', overflowWrap: 'anywhere' },
  lanes: { position: 'relative', flex: 'none' },
  ways: { position: 'absolute', fill: 'none', stroke: 'var(--grid)', strokeWidth: 2 },
  tightWay: { stroke: 'var(--alarm)', strokeWidth: 5 },
  dot: { fill: 'var(--ground)', stroke: 'var(--ink)' },
  place: { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: '0 12px' },
  part: { marginLeft: 'auto' },
  icon: ICON,
  here: { color: 'var(--neighbours-ink)' },
  bar: {
    ...BAR,
    margin: '4px 0',
    borderRadius: '4px',
    background: 'var(--line)',
    overflow: 'hidden',
  },
  taken: { ...BAR, background: 'var(--neighbours)' },
  // Stripes tell it where colours do not.
  tight: {
    ...BAR,
    background: 'repeating-linear-gradient(135deg, var(--alarm) 0 6px, transparent 6px 8px)',
  },
  whole: { whiteSpace: 'nowrap' },
} as const;
