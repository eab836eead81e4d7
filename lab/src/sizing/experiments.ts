// All experiments of network sizing. They bring the simulator with them: a command imports this
// file when it runs, and no sooner.
export { adviceResult } from './advice.js';
export * from './figures.js';
export { settingsOf, sweepResult } from './sweep.js';
