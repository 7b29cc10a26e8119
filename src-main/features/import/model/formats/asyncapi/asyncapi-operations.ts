import { subscriberQueue, type PlannedSubject } from '#features/design/model/document.ts';
import { OWN_PARTS } from '#features/design/model/export/asyncapi.ts';
import { fields, text, type Fields } from '../../imported-design.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import { queueOf } from './asyncapi-bindings.ts';
import { addService, foreignMessages, QUEUE_OF_SENDER } from './asyncapi-channel.ts';
import { keyIn, resolve } from './asyncapi-references.ts';

/** A channel of an AsyncAPI document, and the subjects that it has become. */
export interface ReadChannel {
  channel: Fields;
  planned: PlannedSubject[];
}

/**
 * Adds the services of the operations of AsyncAPI 3 to the subjects of their channels, and returns the remarks on them.
 *
 * @param application the service of an operation that names none
 */
export function addOperations3(
  root: Fields,
  byChannel: ReadonlyMap<string, ReadChannel>,
  application: string,
  lineIn: LineOf,
): Remark[] {
  const remarks: Remark[] = [];
  for (const [id, raw] of Object.entries(fields(root['operations']))) {
    const operation = resolve(root, raw);
    const line = lineIn(root['operations'], id);
    if (text(operation['$ref'])?.startsWith('#') === false && !('channel' in operation)) {
      remarks.push(leftOut(`Operation ${id} is in another file, ${String(operation['$ref'])}.`, line));
      continue;
    }
    const ref = text(fields(operation['channel'])['$ref']) ?? '';
    const on = ref.startsWith('#/channels/')
      ? byChannel.get(keyIn(ref.slice('#/channels/'.length)))
      : [...byChannel.values()].find(({ channel }) => channel === resolve(root, operation['channel']));
    if (on === undefined) {
      remarks.push(
        leftOut(
          `Jetlab left out operation ${id}, because channels does not have its channel ${ref || '(none)'}.`,
          line,
        ),
      );
      continue;
    }
    for (const message of on.planned.length === 0 ? [] : foreignMessages(operation, on.channel, root))
      remarks.push(leftOut(`Operation ${id} has the message ${message}, which its channel does not list.`, line));
    const action = text(operation['action'])?.toLowerCase();
    if (action !== 'send' && action !== 'receive')
      remarks.push(
        assumed(`The action of operation ${id} is neither send nor receive. Jetlab takes it as receive.`, line),
      );
    // Without `x-service`, take the service from the operation id, which Jetlab's own export writes as
    // `billing.receive.ordersPaid`.
    const service = text(operation['x-service']) ?? /^(.+?)\.(?:send|receive)\./.exec(id)?.[1] ?? application;
    if (service !== application && operation['x-service'] === undefined && !(OWN_PARTS in root))
      remarks.push(assumed(`Jetlab takes ${service}, from the id ${id}, as the name of a service.`, line));
    if (action === 'send' && queueOf(operation, root) !== undefined)
      remarks.push(...on.planned.map(({ subject }) => leftOut(`${subject} ${QUEUE_OF_SENDER}`, line)));
    const queue = queueOf(operation, root) ?? queueOf(on.channel, root);
    for (const planned of on.planned) addService(planned, action === 'send', service, queue);
  }
  for (const [id, { channel, planned }] of byChannel) {
    const queue = queueOf(channel, root);
    const isUsed = planned.every(({ subscribers = [] }) => subscribers.some((own) => subscriberQueue(own) === queue));
    if (queue !== undefined && !isUsed)
      remarks.push(
        leftOut(`No operation receives from ${id} in its queue group ${queue}.`, lineIn(root['channels'], id)),
      );
  }
  return remarks;
}
