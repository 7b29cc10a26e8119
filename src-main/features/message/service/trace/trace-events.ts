import { z } from 'zod';
import type { TraceHop, TraceStep } from '../../model/trace.ts';

const text = z.string().nullable().catch(null);
const Sent = z.object({
  server: z.looseObject({ name: z.string().catch('') }),
  request: z
    .looseObject({ header: z.record(z.string(), z.array(z.string())).nullable().catch(null) })
    .optional()
    .catch(undefined),
  hops: z.number().catch(0),
  events: z.array(z.looseObject({ type: z.string() })).catch([]),
});

const Event = z.looseObject({
  type: z.string(),
  kind: z.number().catch(0),
  name: text,
  acc: text,
  subj: text,
  to: text,
  from: text,
  stream: text,
  nointerest: z.boolean().catch(false),
  sub: text,
  queue: text,
  error: text,
});

/** The names of nats-server's connection kinds, indexed by their numbers in its `server/client.go`. */
const KINDS = ['client', 'route', 'gateway', 'system', 'leaf node', 'JetStream', 'account'];

/**
 * Parses one server's report about a traced message (`server/msgtrace.go` in nats-server); `null` if `body` is not such
 * a report.
 */
export function parseTraceEvent(body: string): (TraceHop & { hops: number }) | null {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    return null;
  }
  const sent = Sent.safeParse(value).data;
  if (sent === undefined) return null;
  const hop =
    Object.entries(sent.request?.header ?? {}).find(([name]) => name.toLowerCase() === 'nats-trace-hop')?.[1][0] ?? '';
  const steps = sent.events.flatMap((event): TraceStep[] => stepOf(Event.parse(event)));
  return { node: sent.server.name, hop, steps, hops: sent.hops };
}

function stepOf(event: z.infer<typeof Event>): TraceStep[] {
  const kind = KINDS[event.kind] ?? 'connection';
  const error = event.error === '' ? null : event.error;
  switch (event.type) {
    case 'in':
      return [{ at: 'in', from: kind, name: event.name || null, subject: event.subj, error }];
    case 'sm':
      return [{ at: 'mapped', to: event.to ?? '' }];
    case 'si':
      return [{ at: 'service-import', account: event.acc ?? '', from: event.from ?? '', to: event.to ?? '' }];
    case 'se':
      return [{ at: 'stream-export', account: event.acc ?? '', to: event.to ?? '' }];
    case 'js':
      return [
        { at: 'stored', stream: event.stream ?? '', subject: event.subj ?? '', noInterest: event.nointerest, error },
      ];
    case 'eg':
      return [
        {
          at: 'out',
          to: kind,
          name: event.name || null,
          subscription: event.sub || null,
          queue: event.queue || null,
          error,
        },
      ];
    default:
      return [];
  }
}

/** Sorts the hops along the message's path: each server comes before the servers that it forwards to. */
export function inPathOrder<T extends { hop: string }>(hops: readonly T[]): T[] {
  const key = (hop: string): number[] => (hop === '' ? [] : hop.split('.').map(Number));
  return hops.toSorted((a, b) => {
    const [x, y] = [key(a.hop), key(b.hop)];
    for (let i = 0; i < Math.min(x.length, y.length); i++) if (x[i] !== y[i]) return (x[i] ?? 0) - (y[i] ?? 0);
    return x.length - y.length;
  });
}
