// English plurals for commands and logs. Text that reaches a page is in the message catalogues.

/** "1 block", "2 blocks". Both forms may include a verb: "value differs", "values differ". */
export const formatCount = (
  count: number | bigint | string,
  one: string,
  many = `${one}s`,
): string => `${count} ${String(count) === '1' ? one : many}`;
