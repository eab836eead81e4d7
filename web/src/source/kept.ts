// What this browser keeps of the page. Some keep nothing, by their settings or because they are
// full: then it lasts as long as the page does.
const unkept = new Map<string, string>();

export function kept(name: string): string | null {
  try {
    return unkept.get(name) ?? localStorage.getItem(name);
  } catch {
    return null;
  }
}

/** `text` null: it is forgotten. False: it is gone with the page. */
export function keep(name: string, text: string | null): boolean {
  unkept.delete(name);
  try {
    if (text === null) localStorage.removeItem(name);
    else localStorage.setItem(name, text);
    return true;
  } catch {
    if (text !== null) unkept.set(name, text);
    return false;
  }
}
