import { subjectsCollide } from '#basics/subject/subject.ts';
import {
  consumerFilters,
  streamSubjects,
  subscriberName,
  type Design,
  type PlannedSubject,
} from '#features/design/model/document.ts';
import { addSubjects } from '#features/design/model/edit/items.ts';
import { withReaders, withService, withUses } from '#features/design/model/edit/service-uses.ts';
import { withHandler, withOutput } from '#features/design/model/flow/edit-handlers.ts';
import { handlersOf } from '#features/design/model/flow/handlers.ts';
import { consumerPath, readersOf } from '#features/design/model/system/consumer-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { withConsumer } from '#features/design/model/wiring/assets.ts';
import { applied, withSubjects } from '#features/design/model/wiring/make-offer.ts';
import { withFilters } from '#features/design/model/wiring/patterns.ts';
import { withOwn } from '#features/design/model/wiring/read-subjects.ts';
import type { SeenUse, SeenUses } from './seen-uses.ts';

/** Why a design cannot have a use; `null` if it can. */
export function obstacleTo(design: Design, { service, verb, target }: SeenUse): string | null {
  const reader = verb === 'reads' ? (readersOf(design).get(target) ?? service) : service;
  return reader === service ? null : `The design gives that consumer to ${reader}.`;
}

/** Adds a use to a design, with the subject, stream, bucket or consumer that it needs. */
export function takeUse(before: Design, use: SeenUse, seen: SeenUses): Design {
  const { service, verb, target, input, inputs, output } = use;
  if (verb === 'reads') return takeReads(before, [use], seen);
  const readers = readersOf(before);
  // A new service must not get consumers because of its name.
  const settled = (design: Design): Design => withReaders(design, readers, []);
  const design =
    verb === 'puts' || verb === 'watches' ? withStream(before, target, seen) : withSubject(before, target, seen);
  if (verb === 'subscribes') {
    const queue = inputs[0]?.overCore?.queue ?? null;
    return settled(
      withSubjects(design, [target], ({ subscribers = [] }) => ({
        subscribers: [
          ...subscribers.filter((other) => subscriberName(other) !== service),
          queue === null ? service : { name: service, queue },
        ],
      })),
    );
  }
  const ofRequest =
    verb === 'requests' ? withSubjects(design, [target], () => ({ kind: 'request', durability: undefined })) : design;
  if (input !== null && verb !== 'watches') {
    const handled =
      handlersOf(design).find((own) => own.service === service && own.subjects.includes(input))?.input ?? input;
    const known = inputs[0]?.isBucket ? withStream(ofRequest, input, seen) : withSubject(ofRequest, input, seen);
    return settled(
      withService(known, service, (own) =>
        withHandler(own, handled, (handler) => withOutput(handler, verb, target, output?.cause?.perInput)),
      ),
    );
  }
  if (verb === 'puts' || verb === 'watches')
    return settled(
      withService(design, service, (own) => withUses(own, verb, [...new Set([...(own[verb] ?? []), target])])),
    );
  const mean = output?.meanPerSecond ?? null;
  return settled(
    withSubjects(ofRequest, [target], ({ publishers = [], rate = 0 }) => ({
      publishers: [...new Set([...publishers, service])],
      ...(mean !== null && { rate: Number(((publishers.length === 0 ? 0 : rate) + mean).toPrecision(2)) }),
    })),
  );
}

/** Adds uses of consumers. It settles their readers once, because that takes a pass over all consumers. */
export function takeReads(before: Design, uses: readonly SeenUse[], seen: SeenUses): Design {
  const readers = readersOf(before);
  const services = new Set<string>();
  let design = before;
  for (const use of uses) {
    const { service, target, inputs } = use;
    if ((readers.get(target) ?? service) !== service) continue;
    readers.set(target, service);
    services.add(service);
    design = withStream(design, target.split('/', 1)[0] ?? '', seen);
    for (const { input } of inputs) design = withSubject(design, seen.nameOf(input), seen);
    design = withRead(design, use, seen);
  }
  return services.size === 0 ? before : withReaders(design, readers, services);
}

function withRead(design: Design, { service, target, input, inputs, isTemporary }: SeenUse, seen: SeenUses): Design {
  const planned = design.consumers.find((consumer) => consumerPath(consumer) === target);
  if (planned !== undefined)
    return input === null
      ? design
      : withConsumer(design, withFilters(planned, [...consumerFilters(planned), toPattern(input)]));
  const live = seen.running.consumers.find((consumer) => consumerPath(consumer) === target);
  if (live !== undefined) return withConsumer(design, live);
  const [stream = '', name = ''] = target.split('/');
  const made = {
    stream,
    [isTemporary ? 'name' : 'durable_name']: name,
    ack_policy: 'explicit',
    ...(isTemporary && { inactive_threshold: 300e9 }),
  };
  const next = withConsumer(
    design,
    withFilters(
      made,
      inputs.map((own) => own.input),
    ),
  );
  return isTemporary ? withOwn(next, service, target) : next;
}

function withSubject(design: Design, name: string, seen: SeenUses): Design {
  if (design.subjects.some(({ subject }) => subject === name)) return design;
  const { planned, placeholders } = seen.subject(name);
  const takes = (stream: Design['streams'][number]): boolean =>
    streamSubjects(stream).some((own) => subjectsCollide(own, toPattern(name)));
  const stream = design.streams.find(takes) ?? seen.running.streams.find(takes);
  const subject: PlannedSubject = { ...planned, ...(stream && { durability: 'loss-critical' }) };
  const lacking = placeholders.filter((own) => design.placeholders.every((other) => other.name !== own.name));
  const next = {
    ...(stream ? withStream(design, stream.name, seen) : design),
    placeholders: [...design.placeholders, ...lacking],
  };
  return applied(next, addSubjects(next, [subject]));
}

function withStream(design: Design, name: string, { running }: SeenUses): Design {
  if (design.streams.some((stream) => stream.name === name)) return design;
  const [, kind, bucket] = /^(KV|OBJ)_(.+)$/.exec(name) ?? [];
  // The program may have deleted it again.
  const gone = { name, ...(bucket !== undefined && { subjects: [`${kind === 'KV' ? '$KV' : '$O'}.${bucket}.>`] }) };
  return { ...design, streams: [...design.streams, running.streams.find((stream) => stream.name === name) ?? gone] };
}
