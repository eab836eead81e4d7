export const DataView = (): null => null;
