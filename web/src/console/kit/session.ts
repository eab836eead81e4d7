// Who is signed in to the console, and what kind of community it serves.
import { signal } from '@preact/signals';
import type { ResultOf } from './api.js';

/** The frame renders no view before this is known. */
export const session = signal<ResultOf<'session'> | undefined>(undefined);
