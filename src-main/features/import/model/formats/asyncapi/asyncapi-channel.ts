import { PlannedSubject, subscriberName, subscriberQueue } from '#features/design/model/document.ts';
import { CHANNEL_EXTENSIONS } from '#features/design/model/export/asyncapi.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import type { Reason } from '../../remarks/remark.ts';
import { queueOf } from './asyncapi-bindings.ts';
import { keyIn, resolve } from './asyncapi-references.ts';
import type { ASYNCAPI_REMARKS } from './remarks.ts';

/** Counts the messages of a channel. */
export function messagesOf(channel: Fields, root: Fields): number {
  const message = ['publish', 'subscribe'].map((verb) => resolve(root, resolve(root, channel[verb])['message']));
  const listed = Object.values(fields(channel['messages'])).map((one) => resolve(root, one));
  return Math.max(
    listed.reduce((sum, one) => sum + Math.max(1, items(one['oneOf']).length), 0),
    ...message.map((fields) => items(fields['oneOf']).length),
  );
}

/** Returns the references in an AsyncAPI 3 operation to messages that the operation's channel does not have. */
export function foreignMessages(operation: Fields, channel: Fields, root: Fields): string[] {
  const own = Object.values(fields(channel['messages'])).map((one) => JSON.stringify(resolve(root, one)));
  return items(operation['messages'])
    .filter((one) => !own.includes(JSON.stringify(resolve(root, one))))
    .flatMap((one) => text(fields(one)['$ref']) ?? []);
}

/** Reports a detail that the import cannot keep. It adds the subject or schema to the facts, as `owner`. */
export type OnLoss = (code: keyof typeof ASYNCAPI_REMARKS, about?: Reason['about']) => void;

/**
 * Adds the description, the `x-` properties and the first message of a channel to its subject. What an earlier channel
 * has set stays, because a loss is reported at the line of this channel.
 */
export function addFacts(planned: PlannedSubject, channel: Fields, root: Fields, onLoss: OnLoss): void {
  const purpose = text(channel['description']) ?? text(channel['summary']) ?? text(channel['title']);
  if (purpose !== undefined && purpose !== (planned.purpose ?? purpose))
    onLoss('only-one-kept', { of: 'descriptions' });
  if (purpose !== undefined) planned.purpose ??= purpose;
  for (const field of ['summary', 'title'])
    if ((text(channel[field]) ?? purpose) !== purpose) onLoss('second-purpose', { field });
  for (const [extension, fact] of Object.entries(CHANNEL_EXTENSIONS)) {
    const given = channel[extension];
    if (given === undefined) continue;
    const value = PlannedSubject.shape[fact].safeParse(fact === 'owner' ? text(given) : given).data;
    if (value === undefined) onLoss('wrong-extension', { extension, value: JSON.stringify(given) });
    else if ((planned[fact] ?? value) === value) Object.assign(planned, { [fact]: value });
    else onLoss('other-extension', { extension, value, kept: String(planned[fact]) });
  }
  const [message] = Object.values(fields(channel['messages']));
  if (message !== undefined) addMessage(planned, resolve(root, message), root, onLoss);
}

/**
 * Sets the payload of a subject from an AsyncAPI message. A subject has only one payload, so the first of `oneOf` is
 * used.
 */
function addMessage(planned: PlannedSubject, given: Fields, root: Fields, onLoss: OnLoss): void {
  const message = Array.isArray(given['oneOf']) ? resolve(root, given['oneOf'][0]) : given;
  if (message !== given && ['payload', 'examples', 'x-example'].some((field) => field in given))
    onLoss('beside-one-of');
  const type = text(message['contentType']) ?? text(root['defaultContentType']) ?? 'application/json';
  if (type !== 'application/json') planned.content_type ??= type;
  const earlier = planned.schema;
  const payload = jsonSchemaOf(message, root, onLoss);
  const ref = text(fields(payload)['$ref']);
  if (ref !== undefined && /^#\/components\/schemas\/[^/]+$/.test(ref))
    planned.schema = keyIn(ref.slice(ref.lastIndexOf('/') + 1));
  else if (typeof payload === 'boolean') planned.schema = payload;
  else if (payload === fields(payload)) planned.schema = fields(payload);
  else if (payload !== undefined && payload !== null) onLoss('wrong-payload');
  if (earlier !== undefined && JSON.stringify(earlier) !== JSON.stringify(planned.schema)) {
    planned.schema = earlier;
    return onLoss('several-payloads', { kept: typeof earlier === 'string' ? earlier : 'one of them' });
  }
  const [example, ...others] = items(message['examples']);
  if (others.length > 0) onLoss('only-one-kept', { of: 'examples' });
  const shown = message['x-example'] ?? fields(resolve(root, example))['payload'];
  if (shown === undefined) return;
  const rivals = [planned.example, fields(resolve(root, example))['payload']];
  if (rivals.some((rival) => rival !== undefined && JSON.stringify(rival) !== JSON.stringify(shown)))
    onLoss('only-one-kept', { of: 'examples' });
  if (planned.example === undefined) planned.example = shown;
}

/** Returns a message's payload schema, unless it has a format such as Avro. */
export function jsonSchemaOf(message: Fields, root: Fields, onLoss: OnLoss): unknown {
  const { payload } = message;
  // Version 3 wraps the schema and its format in the payload. Version 2 has the format beside the payload.
  const wrapped = text(fields(payload)['schemaFormat']);
  const format = wrapped ?? text(resolve(root, payload)['schemaFormat']) ?? text(message['schemaFormat']);
  if (format !== undefined && !/asyncapi|openapi|application\/schema\+/.test(format)) {
    onLoss('payload-format', { format });
    return undefined;
  }
  if (resolve(root, payload)['type'] === 'record') {
    onLoss('avro-payload');
    return undefined;
  }
  const { schema, schemaFormat: _, ...others } = fields(payload);
  const beside = Object.keys(others);
  // The format is optional, and JSON Schema has no keyword `schema`.
  if (wrapped === undefined) return schema !== undefined && beside.length === 0 ? schema : payload;
  if (beside.length > 0) onLoss('beside-format', { beside });
  return schema;
}

/** Adds the `publish` and `subscribe` operations of a channel of AsyncAPI 2 to its subject. */
export function addOperations2(
  planned: PlannedSubject,
  channel: Fields,
  service: string,
  root: Fields,
  onLoss: OnLoss,
): void {
  for (const [verb, list] of [
    ['publish', 'subscribers'],
    ['subscribe', 'publishers'],
  ] as const) {
    if (channel[verb] === undefined) continue;
    const operation = resolve(root, channel[verb]);
    addService(planned, list === 'publishers', service, queueOf(operation, root) ?? queueOf(channel, root));
    if (list === 'publishers' && queueOf(operation, root) !== undefined) onLoss('queue-of-sender');
    const message = resolve(root, operation['message']);
    if (Object.keys(message).length > 0) addMessage(planned, message, root, onLoss);
  }
}

/** Adds a service to the publishers or subscribers of a subject, unless it is there already. */
export function addService(
  planned: PlannedSubject,
  isPublisher: boolean,
  name: string,
  queue: string | undefined,
): void {
  if (isPublisher) {
    const publishers = (planned.publishers ??= []);
    if (!publishers.includes(name)) publishers.push(name);
  } else {
    const subscribers = (planned.subscribers ??= []);
    const isKnown = subscribers.some(
      (subscriber) => subscriberName(subscriber) === name && subscriberQueue(subscriber) === (queue ?? null),
    );
    if (!isKnown) subscribers.push(queue === undefined ? name : { name, queue });
  }
}
