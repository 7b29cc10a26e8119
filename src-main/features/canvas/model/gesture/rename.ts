import { checkBucketName } from '#features/bucket/model/bucket-name.ts';
import { consumerName, streamSubjects, type Design } from '#features/design/model/document.ts';
import { followOnMap } from '#features/design/model/edit/follow-on-map.ts';
import { renameConsumer, renameRole, renameStream } from '#features/design/model/edit/rename-item.ts';
import { consumerErrors, streamErrors } from '#features/design/model/lint/config-rules.ts';
import { renameToken } from '#features/design/model/move/branches.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { ElementId, Store } from '#features/design/model/system/system.ts';
import { chosenSubjects, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, type Box, type ConsumerBox } from '#features/design/model/wiring/boxes.ts';
import {
  applied,
  newError,
  only,
  refuse,
  serverRefuses,
  type Draft,
  type Refused,
} from '#features/design/model/wiring/make-offer.ts';
import { consumerNameFor, freeConsumerName } from '#features/design/model/wiring/new-items.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { followService } from '../references.ts';
import { renameSubjectsBox } from './rename-subjects.ts';

/**
 * Renames a box, and updates everything that refers to it.
 *
 * @param typed the name as the canvas shows it, so without `KV_` or `OBJ_` for a bucket
 * @param isNew whether the box has just been added with a default name. The rename may then change which lines it has
 */
export function renameBox(canvas: Canvas, element: ElementId, typed: string, { isNew = false } = {}): OffersOrRefusal {
  const box = boxesOf(canvas).get(element);
  const name = typed.trim();
  if (!box) return refuse(`The design has no ${element}.`);
  if (name === '') return refuse(`A ${box.is} needs a name.`);
  if (name === box.name)
    return {
      offers: [
        {
          label: 'Keep the name',
          effect: `keep the name ${name}`,
          edit: () => ({ change: { title: 'Change nothing', steps: [] }, element }),
        },
      ],
    };
  const draft = renamed(canvas, box, name, isNew);
  return 'refusal' in draft ? draft : only(canvas, 'Rename', `rename ${box.name} to ${name}`, () => draft);
}

function renamed(canvas: Canvas, box: Box, name: string, isNew: boolean): Draft | Refused {
  switch (box.is) {
    case 'service':
      return renameService(canvas, box.name, name);
    case 'subject':
    case 'domain':
      return renameSubjectsBox(canvas, box, name, isNew);
    case 'stream':
    case 'bucket':
      return renameStore(canvas, box.store, name);
    case 'consumer':
      return renameConsumerBox(canvas, box, name);
  }
}

function renameService(canvas: Canvas, from: string, to: string): Draft | Refused {
  if (boxesOf(canvas).get(`service ${to}`)) return refuse(`A service named ${to} already exists.`);
  if (/\p{Cc}/u.test(to)) return refuse('A name cannot contain tabs or line breaks.');
  let design = followService(canvas.design, from, to);
  // A service that is not a member of any role uses the role with the same name, so rename that role too.
  const hasRole = (name: string): boolean => design.roles.some((role) => role.name === name);
  if (hasRole(from) && !hasRole(to)) design = applied(design, renameRole(design, from, to));
  const readers = new Map<string, string>();
  for (const store of canvas.system.stores) {
    for (const { name, service } of store.consumers) {
      if (service?.name !== from) continue;
      const isNamedAfter = [name, name.replace(/-\d+$/, '')].includes(consumerNameFor(from));
      const next =
        isNamedAfter && name !== consumerNameFor(to) ? freeConsumerName(design, store.name, consumerNameFor(to)) : name;
      if (next !== name) design = withConsumerName(design, store.name, name, next);
      readers.set(`${store.name}/${next}`, to);
    }
  }
  return { design, readers, goneServices: [from], element: `service ${to}` };
}

function renameStore(canvas: Canvas, store: Store, label: string): Draft | Refused {
  const boxes = boxesOf(canvas);
  const prefix = store.name.slice(0, store.name.length - store.label.length);
  const name = prefix + label;
  const problem = prefix === '' ? null : checkBucketName(label, prefix);
  if (problem !== null) return refuse(problem);
  if (prefix === '' && /^(?:KV|OBJ)_/.test(name))
    return refuse('Names that begin with KV_ or OBJ_ belong to buckets.', 'Add a bucket instead.');
  if (boxes.get(`stream ${name}`)) return serverRefuses(`A ${store.kind} named ${label} already exists.`);
  let { design } = canvas;
  const own = chosenSubjects(design, store.config);
  if (own.length > 0 && !store.config.subjects?.length)
    design = withStream(design, { ...store.config, subjects: [...own] });
  else if (own.length === 0 && streamSubjects(store.config).length > 0 && boxes.get(`subject ${name}`))
    return refuse(`A stream without subjects stores the subject of its name, ${name}.`, 'Draw a subject to it first.');
  const at = design.streams.findIndex((stream) => stream.name === store.name);
  design = applied(design, renameStream(design, store.name, name));
  if (prefix !== '')
    design = applied(design, renameToken(design, `${prefix === 'KV_' ? '$KV' : '$O'}.${store.label}`, label));
  const errorsIn = ({ streams }: Design) => streamErrors(streams[at] ?? store.config, streams.toSpliced(at, 1));
  const refused = newError(errorsIn(design), () => errorsIn(canvas.design));
  if (refused) return refused;
  const [was, is] = [`consumer ${store.name}/`, `consumer ${name}/`];
  return {
    design: followOnMap(design, (element) =>
      element === `stream ${store.name}`
        ? `stream ${name}`
        : element.startsWith(was)
          ? is + element.slice(was.length)
          : element,
    ),
    readers: new Map(store.consumers.map((consumer) => [`${name}/${consumer.name}`, consumer.service?.name ?? null])),
    element: `stream ${name}`,
  };
}

function renameConsumerBox({ design }: Canvas, { store, consumer }: ConsumerBox, name: string): Draft | Refused {
  if (store.consumers.some((other) => other.name === name))
    return refuse(`${store.label} has a consumer named ${name} already.`);
  const next = { ...consumer.config, durable_name: name, name: undefined };
  const refused = newError(consumerErrors(next, store.config, []), () =>
    consumerErrors(consumer.config, store.config, []),
  );
  return (
    refused ?? {
      design: withConsumerName(design, store.name, consumerName(consumer.config), name),
      readers: new Map([[consumerPath(next), consumer.service?.name ?? null]]),
      element: `consumer ${consumerPath(next)}`,
    }
  );
}

function withConsumerName(design: Design, stream: string, from: string, to: string): Design {
  return followOnMap(applied(design, renameConsumer(design, stream, from, to)), (element) =>
    element === `consumer ${stream}/${from}` ? `consumer ${stream}/${to}` : element,
  );
}
