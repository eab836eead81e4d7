export const BankView = (): null => null;
