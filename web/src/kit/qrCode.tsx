// A code to be scanned from the screen.
import encodeQr from 'qr';

const QUIET_MODULES = 2;
/** px that cameras want of each, where the text is long. */
const MODULE = 4;
const LEAST = 256;

/** Dark on light in dark mode too: cameras want it so. */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const rows = encodeQr(text, 'raw', { ecc: 'medium', border: QUIET_MODULES });
  const dark = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [[x, y]] : [])));
  const size = Math.max(LEAST, rows.length * MODULE);
  return (
    <svg
      class="code"
      role="img"
      aria-label={label}
      width={size}
      height={size}
      viewBox={`0 0 ${rows.length} ${rows.length}`}
      shape-rendering="crispEdges"
    >
      <rect width="100%" height="100%" fill="#fff" />
      <path d={dark.map(([x, y]) => `M${x} ${y}h1v1h-1z`).join('')} fill="#000" />
    </svg>
  );
}
