// The days that a command's options name, in the community's time zone where that is known.
import type { Span } from '../../../bills/src/statement/span.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import { findStatedZone } from '../../../community/src/register/community.js';
import type { NodeOptions, Parameters } from '../../../operator/src/connection/client.js';
import { type SpanOptions, spanOf } from '../../../operator/src/connection/spanOptions.js';

export const findSpan = (options: NodeOptions & SpanOptions, chain: Parameters): Promise<Span> =>
  useAnyRegister(options, async (register) =>
    spanOf({ zone: register && findStatedZone(register), ...options }, chain),
  );
