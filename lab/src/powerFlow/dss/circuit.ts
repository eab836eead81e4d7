// The network that an OpenDSS script describes. An element that is in service is modelled or
// refused by its name, never left out (meters-and-grid "Co-simulation").
import { ProtocolError } from '../../../../core/src/errors.js';
import type { Script } from '../feeder.js';
import { type Network, unsupported } from '../network.js';
import { capacitorOf, generatorOf, loadOf, pvSystemOf } from './connected.js';
import { lineOf } from './lines.js';
import { Interpreter, SOURCE } from './script.js';
import { Shapes } from './shapes.js';
import { sourceOf } from './source.js';
import { transformerOf } from './transformer.js';
import { IDLE_KINDS, PROPERTIES } from './vocabulary.js';

/** Throws FEEDER_UNSUPPORTED, FILE_FORMAT, NOT_FOUND, TOO_LARGE. */
export function readNetwork(script: Script): Network {
  const run = new Interpreter();
  run.run(script);
  const { hertz, loadFactor } = run;
  const source = run.elements.get(SOURCE);
  if (source === undefined || !source.isEnabled) {
    const why = 'the file has no New Circuit command: give the master file of the feeder';
    throw new ProtocolError('FILE_FORMAT', `${script.path}: ${why}`, { file: script.path });
  }
  const elements = [...run.elements.values()].filter(({ isEnabled }) => isEnabled);
  for (const element of elements) {
    const { kind, place } = element;
    if (kind === 'vsource' && element !== source) unsupported(place, 'a second source');
    if (!PROPERTIES.has(kind) && !IDLE_KINDS.has(kind)) unsupported(place, `any ${kind}`);
  }
  const all = (kind: string) => elements.filter((element) => element.kind === kind);
  const around = { hertz, loadFactor, shapes: new Shapes(run.files) };
  return {
    source: sourceOf(source, hertz),
    links: [
      ...all('transformer').map((element) => transformerOf(element, hertz)),
      ...all('line').map((element) => lineOf(element, hertz)),
    ],
    capacitors: all('capacitor').map((element) => capacitorOf(element, hertz)),
    loads: all('load').map((element) => loadOf(element, around)),
    generators: [
      ...all('generator').map((element) => generatorOf(element, around)),
      ...all('pvsystem').map((element) => pvSystemOf(element, around)),
    ],
  };
}
