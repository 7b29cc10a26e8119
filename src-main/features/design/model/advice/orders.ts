import type { PlannedStream } from '../document.ts';
import { placeholderNames } from '../tokens.ts';
import { formatOrder } from './groups.ts';
import type { Need } from './needs.ts';

/**
 * The subjects about one entity, such as a customer, and the streams that store them. Their messages stay in order only
 * if one stream stores them all.
 */
export interface KeptOrder {
  /** The entity: a placeholder such as `{orderId}`, or the value of the subjects' `order` field. */
  of: string;
  subjects: number;
  streams: string[];
}

const MAX_COUNT = 6;
const MAX_NAMED = 4;

/** Describes an ordering guarantee, such as "messages about one {orderId} have one order, in ORDERS." */
export function describeOrder({ of, streams }: KeptOrder): string {
  const [first = ''] = streams;
  if (streams.length === 1) return `messages about one ${of} have one order, in ${first}.`;
  const shown =
    streams.slice(0, MAX_NAMED).join(', ') +
    (streams.length > MAX_NAMED ? ` and ${streams.length - MAX_NAMED} more` : '');
  return `messages about one ${of} are in ${streams.length} streams, ${shown}, with no order between these.`;
}

/**
 * Finds the entities whose messages should stay in order: those named in a subject's `order` field, and the
 * placeholders that several subjects share.
 */
export function ordersOf(streams: readonly { config: PlannedStream; needs: readonly Need[] }[]): KeptOrder[] {
  const found = new Map<string, KeptOrder & { isDeclared: boolean }>();
  for (const { config, needs } of streams) {
    for (const { planned } of needs) {
      const names = placeholderNames(planned.subject);
      const declared = planned.order === undefined ? null : formatOrder(planned.order);
      for (const name of new Set([...names, ...(declared === null ? [] : [declared])])) {
        const of = names.includes(name) ? `{${name}}` : name;
        const order = found.get(of) ?? { of, subjects: 0, streams: [], isDeclared: false };
        found.set(of, order);
        order.subjects += 1;
        order.isDeclared ||= name === declared;
        if (!order.streams.includes(config.name)) order.streams.push(config.name);
      }
    }
  }
  return [...found.values()]
    .filter((item) => item.subjects > 1)
    .toSorted((a, b) => Number(b.isDeclared) - Number(a.isDeclared) || b.subjects - a.subjects)
    .slice(0, MAX_COUNT)
    .map(({ isDeclared: _, ...order }) => order);
}
