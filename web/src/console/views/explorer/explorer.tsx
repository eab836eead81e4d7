export const ExplorerView = (): null => null;
