export const OverviewView = (): null => null;
