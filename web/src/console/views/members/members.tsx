export const MembersView = (): null => null;
