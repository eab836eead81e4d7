export const BillingView = (): null => null;
