// The meter that home.json names. Only its kind is loaded: a home has little memory.
import type { Meter, MeterContext } from './meter.js';
import type { BehindSettings, MeterSettings } from './settings.js';

export async function openMeter(
  settings: MeterSettings | BehindSettings,
  context: MeterContext,
): Promise<Meter> {
  switch (settings.kind) {
    case 'post':
      return (await import('./posted.js')).openPosted(settings, context);
    case 'poll':
      return (await import('./polled.js')).openPolled(settings, context);
    case 'homeAssistant':
      return (await import('./homeAssistant.js')).openHomeAssistant(settings, context);
    case 'simulated':
      return (await import('./simulated.js')).openSimulated(settings, context);
    case 'dlt645':
      return (await import('./dlt645.js')).openDlt645(settings, context);
    case 'p1':
      return (await import('./p1.js')).openP1(settings, context);
    case 'dlms':
      return (await import('./dlms.js')).openDlms(settings, context);
    case 'sml':
      return (await import('./sml.js')).openSml(settings, context);
    case 'iec62056':
      return (await import('./iec62056.js')).openIec62056(settings, context);
    case 'tic':
      return (await import('./tic.js')).openTic(settings, context);
    case 'dlt698':
      return (await import('./dlt698.js')).openDlt698(settings, context);
    case 'modbus':
      return (await import('./modbus.js')).openModbus(settings, context);
    case 'mqtt':
      return (await import('./mqtt.js')).openMqtt(settings, context);
  }
}
