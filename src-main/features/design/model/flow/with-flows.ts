import { subscriberName, type Design, type PlannedService, type PlannedSubject } from '../document.ts';
import { handlersOf, hasHandlers, type Handler } from './handlers.ts';
import { ownPublishers, ratesOf } from './rates.ts';

const completed = new WeakMap<Design, Design>();
const written = new WeakMap<PlannedSubject, PlannedSubject>();

/**
 * Returns the design with all that follows from `handles`: publishers, subscribers, requests, uses of buckets, and the
 * rates downstream. Whatever reads a design should read this one. An edit must not, or it would write these values
 * into the file.
 */
export function withFlows(design: Design): Design {
  if (!hasHandlers(design)) return design;
  const whole = completed.get(design) ?? complete({ ...design, subjects: design.subjects.map(asWritten) });
  completed.set(design, whole).set(whole, whole);
  return whole;
}

/** A subject of `withFlows` as the file has it. */
export function asWritten(subject: PlannedSubject): PlannedSubject {
  return written.get(subject) ?? subject;
}

function complete(design: Design): Design {
  const handlers = handlersOf(design);
  const { caused } = ratesOf(design);
  const outputs = handlers.flatMap(({ service, outputs: own }) => own.map((output) => ({ service, ...output })));
  const inputs = handlers.flatMap(({ service, kind, subjects }) =>
    kind === 'subjects' ? subjects.map((subject) => ({ service, subject })) : [],
  );
  const [sent, handled] = [Map.groupBy(outputs, ({ target }) => target), Map.groupBy(inputs, ({ subject }) => subject)];

  const subjects = design.subjects.map((planned) => {
    const { subject, publishers = [], subscribers = [] } = planned;
    const senders = sent.get(subject) ?? [];
    const readers = (handled.get(subject) ?? [])
      .map(({ service }) => service)
      .filter((name) => !subscribers.map(subscriberName).includes(name));
    if (senders.length + readers.length === 0) return planned;
    const next = { ...planned };
    if (readers.length > 0) next.subscribers = [...subscribers, ...readers];
    if (senders.length > 0) {
      const own = ownPublishers(planned, handlers).length > 0 ? planned.rate : undefined;
      const rate = caused.get(subject);
      next.publishers = [...new Set([...publishers, ...senders.map(({ service }) => service)])];
      if (rate !== undefined) next.rate = Number((rate + (own ?? 0)).toPrecision(4));
      if (senders.some(({ verb }) => verb === 'requests')) next.kind = 'request';
    }
    written.set(next, planned);
    return next;
  });
  return { ...design, subjects, services: design.services?.map((service) => withBuckets(service, handlers)) ?? [] };
}

function withBuckets(service: PlannedService, all: readonly Handler[]): PlannedService {
  const handlers = all.filter((handler) => handler.service === service.name);
  const puts = handlers.flatMap(({ outputs }) =>
    outputs.flatMap(({ verb, target }) => (verb === 'puts' ? target : [])),
  );
  const watches = handlers.flatMap(({ kind, input }) => (kind === 'bucket' ? input : []));
  return {
    ...service,
    ...(puts.length > 0 && { puts: [...new Set([...(service.puts ?? []), ...puts])] }),
    ...(watches.length > 0 && { watches: [...new Set([...(service.watches ?? []), ...watches])] }),
  };
}
