export const NeighboursView = (): null => null;
