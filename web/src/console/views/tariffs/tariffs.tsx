export const TariffsView = (): null => null;
