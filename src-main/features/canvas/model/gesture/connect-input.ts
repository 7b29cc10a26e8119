import type { Design } from '#features/design/model/document.ts';
import { addSubjects } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { withHandler, withOutput } from '#features/design/model/flow/edit-handlers.ts';
import type { Verb } from '#features/design/model/flow/handlers.ts';
import type { Input } from '#features/design/model/system/inputs.ts';
import { systemOf, type ElementId, type Store, type Subject } from '#features/design/model/system/system.ts';
import { withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { applied, offer, refuse, withSubjects } from '#features/design/model/wiring/make-offer.ts';
import { freeName } from '#features/design/model/wiring/new-items.ts';
import type { Canvas, Offer, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { subscribe } from '#features/design/model/wiring/read-subjects.ts';
import { storeSubjects } from './connect-stream.ts';
import { afterEdit, outcomeOf } from './join-offers.ts';
import { newBucket, newSubject } from './new-boxes.ts';

/** Returns the outcome of drawing a line from an input of a service: the input then causes an output. */
export function connectInput(canvas: Canvas, input: Input, to: ElementId): OffersOrRefusal | null {
  const boxes = boxesOf(canvas);
  const reader = boxes.input(to);
  if (reader)
    return reader.service === input.service
      ? null
      : connectInput(canvas, input, reader.kind === 'bucket' ? `stream ${reader.input}` : `subject ${reader.input}`);
  const end = boxes.get(to);
  if (end?.is === 'subject' && end.subjects[0]) return toSubject(canvas, input, end.subjects[0]);
  if (end?.is === 'bucket') {
    const { name, label } = end.store;
    if (has(input, name)) return refuse(`${input.service} puts into it already.`);
    return {
      offers: [
        offer(canvas, `Put into ${label}`, effectOf(input, `put into ${label}`), () => ({
          design: causing(canvas.design, input, 'puts', name),
        })),
      ],
    };
  }
  if (end?.is === 'stream') return toStream(canvas, input, end.store);
  return end?.is === 'service' && end.name !== input.service ? toService(canvas, input, end.name) : null;
}

/** Returns the outcome of drawing a line from an input to a free place: a new subject, request or bucket. */
export function connectInputToNothing(canvas: Canvas, input: Input): OffersOrRefusal {
  const { subject } = newSubject(canvas, null);
  const bucket = newBucket(canvas.design, 'bucket');
  const send = (verb: Verb, label: string) =>
    offer(canvas, label, effectOf(input, label.toLowerCase()), () => ({
      design: withNewOutput(canvas.design, input, verb, subject),
      element: `subject ${subject}`,
    }));
  return {
    offers: [
      send('publishes', 'Publish a new subject'),
      send('requests', 'Send a new request'),
      offer(canvas, 'Put into a new bucket', effectOf(input, 'put into a new bucket'), () => ({
        design: causing(withStream(canvas.design, bucket), input, 'puts', bucket.name),
        element: `stream ${bucket.name}`,
      })),
    ],
  };
}

function toSubject(canvas: Canvas, input: Input, subject: Subject): OffersOrRefusal {
  const { name, planned } = subject;
  if (has(input, name)) return refuse(`${input.service} sends it for this input already.`);
  const send = (verb: Verb, label: string, words: string) =>
    offer(canvas, label, effectOf(input, `${words} ${name}`), () => {
      // The service no longer sends the subject by itself. If nobody else does, its rate follows from the input.
      const design = withSubjects(causing(canvas.design, input, verb, name), [name], ({ publishers = [], rate }) => {
        const others = publishers.filter((other) => other !== input.service);
        return {
          publishers: others,
          rate:
            others.length === 0 && (publishers.length > 0 || !input.routes.some((route) => route.subject === subject))
              ? undefined
              : rate,
        };
      });
      return { design };
    });
  const [publish, ask] = [
    send('publishes', 'Publish for each input', 'publish'),
    send('requests', 'Ask, and wait for the reply', 'ask'),
  ];
  return { offers: planned.kind === 'request' ? [ask] : boxesOf(canvas).storeOf(subject) ? [publish] : [publish, ask] };
}

/** A stream takes subjects, so the line makes one. Those that the service sends there by itself come first. */
function toStream(canvas: Canvas, input: Input, store: Store): OffersOrRefusal | null {
  const boxes = boxesOf(canvas);
  const stored = [...boxes.storedIn(store).keys()].filter(
    (subject) => boxes.storeOf(subject) === store && !has(input, subject.name),
  );
  const isOwn = ({ planned: { publishers = [] } }: Subject): boolean =>
    publishers.length === 0 || publishers.includes(input.service);
  const existing = (subjects: readonly Subject[]): Offer[] =>
    subjects.slice(0, 3).flatMap((subject) => {
      const outcome = toSubject(canvas, input, subject);
      return 'offers' in outcome ? { ...outcome.offers[0], label: `Publish ${subject.name}` } : [];
    });

  const branch = store.config.subjects?.find((pattern) => /^[^*]+\.>$/.test(pattern))?.slice(0, -2);
  const name =
    branch === undefined
      ? newSubject(canvas, null).subject
      : freeName(`${branch}.event`, (wanted) => boxes.get(`subject ${wanted}`) !== null);
  const label = 'Publish a new subject';
  const fresh: Offer = {
    label,
    effect: effectOf(input, `publish a new subject into ${store.label}`),
    edit: () => {
      const design = withSubjects(withNewOutput(canvas.design, input, 'publishes', name), [name], () => ({
        durability: 'loss-critical',
      }));
      const [stores] = then(canvas, design, name, (next, box) =>
        storeSubjects(next, box, next.system.stores.find((own) => own.name === store.name) ?? null),
      );
      return {
        ...(stores ?? offer(canvas, label, fresh.effect, () => ({ design, element: `subject ${name}` }))).edit(),
        needsName: true,
      };
    },
  };
  return outcomeOf([
    ...existing(stored.filter(isOwn)),
    ...(store.config['mirror'] == null ? [fresh] : []),
    ...existing(stored.filter((subject) => !isOwn(subject))),
  ]);
}

function toService(canvas: Canvas, input: Input, service: string): OffersOrRefusal {
  const { subject } = newSubject(canvas, null);
  const send = (verb: Verb, way: Offer['way'], label: string, words: string): Offer => {
    const effect = effectOf(input, words);
    const edit = () => {
      const offers = then(canvas, withNewOutput(canvas.design, input, verb, subject), subject, (next, box) =>
        subscribe(next, box, service, false),
      );
      return (offers.find((other) => other.way === way) as Offer).edit();
    };
    return { label, effect, edit };
  };
  return {
    offers: [
      send('requests', 'reply', 'Ask, and wait for the reply', `send a new request to ${service}`),
      send('publishes', 'core', 'Send over core NATS', `send a new subject to ${service} over core NATS`),
    ],
  };
}

/** The offers of a second gesture, on a subject that `design` has just got. */
function then(
  canvas: Canvas,
  design: Design,
  subject: string,
  gesture: (next: Canvas, box: SubjectsBox) => OffersOrRefusal,
): Offer[] {
  const next = { design, system: systemOf(design) };
  const box = boxesOf(next).get(`subject ${subject}`);
  const outcome = box?.is === 'subject' ? gesture(next, box) : null;
  return afterEdit(canvas, design, outcome, (result) => ({
    design: result,
    element: `subject ${subject}`,
    needsName: true,
  }));
}

function withNewOutput(design: Design, input: Input, verb: Verb, subject: string): Design {
  return causing(
    applied(design, addSubjects(design, [{ subject, ...(verb === 'requests' && { kind: 'request' as const }) }])),
    input,
    verb,
    subject,
  );
}

function causing(design: Design, { service, input }: Input, verb: Verb, target: string): Design {
  return withService(design, service, (own) => withHandler(own, input, (handler) => withOutput(handler, verb, target)));
}

function has({ handler }: Input, target: string): boolean {
  return handler?.outputs.some((output) => output.target === target) ?? false;
}

function effectOf({ service, input }: Input, does: string): string {
  return `let ${service} ${does} for each ${input}`;
}
