import { setTimeout as delay } from 'node:timers/promises';
import type { Direction } from '../../link/index.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import type { RouteProbe, ProbeDirection } from '../probe/route-probe.ts';
import { proved, unproved } from './poll-until.ts';
import { countBytes } from './rate.ts';

/** How long Jetlab sends test messages to prove that the link lets none of them through. */
const OFFERED_MS = 700;
const OFFER_EVERY_MS = 50;

/**
 * Proves that a link holds back one direction: Jetlab keeps sending messages to one server, none arrives at the other,
 * and the link's byte counter does not change.
 */
export async function proveHeld(options: {
  context: FaultContext;
  /** The name of the held direction, such as "n1 → n2". */
  name: string;
  direction: ProbeDirection;
  hop: { link: string; direction: Direction };
  probe: RouteProbe;
  signal: AbortSignal;
}): Promise<Proof> {
  const before = await countBytes(options.context, [options.hop]);
  const arrivedBefore = options.probe.arrived(options.direction).messages;
  let offered = 0;
  for (let waited = 0; waited < OFFERED_MS && !options.signal.aborted; waited += OFFER_EVERY_MS) {
    options.probe.send(options.direction, 64);
    offered += 1;
    await delay(OFFER_EVERY_MS, undefined, { signal: options.signal }).catch(() => undefined);
  }
  const passed = (await countBytes(options.context, [options.hop])) - before;
  const arrived = options.probe.arrived(options.direction).messages - arrivedBefore;
  const reported = `${options.name}: Jetlab sent ${offered} messages in ${OFFERED_MS} ms; ${arrived} arrived, ${passed} bytes passed.`;
  return arrived === 0 && passed === 0 && offered > 0 ? proved(reported) : unproved(reported);
}
