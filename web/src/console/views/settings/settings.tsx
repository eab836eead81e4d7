export const SettingsView = (): null => null;
