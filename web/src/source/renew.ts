// A page that stays open for weeks outlives the program that served it: a newer one has other
// files, so a view that is opened then cannot be loaded. The page begins anew, where it was.
const NAME = 'busbar.renewed';
/** Whatever is wrong, it does not begin again and again. */
const LEAST_MS = 30_000;
const AGAIN_MS = 2000;

let isWaiting = false;

/** Until somebody answers, this page says more than the browser would in its place. */
async function untilServed(): Promise<void> {
  while (!(await fetch(location.pathname).catch(() => undefined))?.ok)
    await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
}

export async function renew(): Promise<void> {
  const lastMs = Number(sessionStorage.getItem(NAME) ?? 0);
  if (isWaiting || Date.now() - lastMs < LEAST_MS) return;
  isWaiting = true;
  await untilServed();
  sessionStorage.setItem(NAME, String(Date.now()));
  location.reload();
}
