// Splits the lists of column names that the readers of tables know.

/** Of a list with commas between them. */
export const words = (text: string): readonly string[] => text.trim().split(/\s*,\s*/);
