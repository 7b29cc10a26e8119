import { subscriberQueue, type PlannedSubject } from '#features/design/model/document.ts';
import { OWN_PARTS } from '#features/design/model/export/asyncapi.ts';
import { fields, text, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import { queueOf } from './asyncapi-bindings.ts';
import { addService, foreignMessages } from './asyncapi-channel.ts';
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
      remarks.push(remark('operation-elsewhere', line, { id, ref: String(operation['$ref']) }));
      continue;
    }
    const ref = text(fields(operation['channel'])['$ref']) ?? '';
    const on = ref.startsWith('#/channels/')
      ? byChannel.get(keyIn(ref.slice('#/channels/'.length)))
      : [...byChannel.values()].find(({ channel }) => channel === resolve(root, operation['channel']));
    if (on === undefined) {
      remarks.push(remark('no-such-channel', line, { id, ref: ref || '(none)' }));
      continue;
    }
    for (const message of on.planned.length === 0 ? [] : foreignMessages(operation, on.channel, root))
      remarks.push(remark('foreign-message', line, { id, message }));
    const action = text(operation['action'])?.toLowerCase();
    if (action !== 'send' && action !== 'receive') remarks.push(remark('unknown-action', line, { id }));
    // Without `x-service`, take the service from the operation id, which Jetlab's own export writes as
    // `billing.receive.ordersPaid`.
    const service = text(operation['x-service']) ?? /^(.+?)\.(?:send|receive)\./.exec(id)?.[1] ?? application;
    if (service !== application && operation['x-service'] === undefined && !(OWN_PARTS in root))
      remarks.push(remark('service-from-id', line, { service, id }));
    if (action === 'send' && queueOf(operation, root) !== undefined)
      remarks.push(...on.planned.map(({ subject }) => remark('queue-of-sender', line, { owner: subject })));
    if ('reply' in operation) for (const planned of on.planned) planned.kind ??= 'request';
    const queue = queueOf(operation, root) ?? queueOf(on.channel, root);
    for (const planned of on.planned) addService(planned, action === 'send', service, queue);
  }
  for (const [id, { channel, planned }] of byChannel) {
    const queue = queueOf(channel, root);
    const isUsed = planned.every(({ subscribers = [] }) => subscribers.some((own) => subscriberQueue(own) === queue));
    if (queue !== undefined && !isUsed)
      remarks.push(remark('unused-queue', lineIn(root['channels'], id), { id, queue }));
  }
  return remarks;
}
