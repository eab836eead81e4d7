export { stayConnected } from './mqttClient.js';
