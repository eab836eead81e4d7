// The devices that a home can plan: at most one of each.

/** Devices that need an amount of energy by a time of day, in the order of planning. */
export const LOAD_NAMES = ['car', 'appliance', 'heatPump'] as const;
export type LoadName = (typeof LOAD_NAMES)[number];

export const DEVICE_NAMES = ['battery', ...LOAD_NAMES, 'generator'] as const;
export type DeviceName = (typeof DEVICE_NAMES)[number];

/** The name of a device in an English sentence. */
export const labelDevice = (name: string): string => (name === 'heatPump' ? 'heat pump' : name);
