// What the reader's home warns of, for the parts of the page that would say that all is well.
import { computed, signal } from '@preact/signals';

/** The `about` of each entry. The frame keeps it current; a node's own page has none. */
export const attention = signal<readonly string[]>([]);

/** Trading is interrupted, and the frame says so. */
export const hasOutage = computed(() => attention.value.includes('noNode'));

const ALARMS: readonly string[] = ['wrongBill', 'twoHeaders', 'shorterChain'];

/** The home disputes what the validators have signed, so a proof no longer makes a figure right. */
export const hasAlarm = computed(() => attention.value.some((about) => ALARMS.includes(about)));
