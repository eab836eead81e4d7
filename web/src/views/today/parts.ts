// The parts of Today that are loaded after its sentence, as one file.
export { SharingNote } from '../../kit/sharing.js';
export { PriceChanges } from '../market/priceChanges.js';
export { Devices } from './devices.js';
export { FirstDay } from './firstDay.js';
export { Flow } from './flow.js';
export { History } from './history.js';
export { Loss } from './loss.js';
export { Next } from './next.js';
export { Spare } from './spare.js';
