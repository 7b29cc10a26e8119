import { Design, subscriberName, subscriberQueue, type Placeholder, type PlannedSubject } from '../document.ts';
import { asWritten } from '../flow/with-flows.ts';
import { placeholdersByName } from '../placeholder.ts';
import { placeholderNames } from '../tokens.ts';
import { camel, subjectModels } from './model.ts';

/**
 * The AsyncAPI extension field that holds the parts of a design that AsyncAPI cannot express, in the design's own
 * format.
 */
export const OWN_PARTS = 'x-jetlab';

/** The extensions of a channel that hold the fields of a subject which AsyncAPI lacks. An import restores them. */
export const CHANNEL_EXTENSIONS = {
  'x-kind': 'kind',
  'x-durability': 'durability',
  'x-rate': 'rate',
  'x-size': 'size',
  'x-owner': 'owner',
  'x-keep': 'keep',
  'x-schedule': 'schedule',
  'x-ordered-by': 'order',
  'x-timeout': 'timeout',
  'x-within': 'within',
} as const;

/** The reply of a request goes to the subject that each request names. */
export const REPLY = { address: { location: '$message.header#/replyTo' } };

/** An AsyncAPI 3.0 document as JSON: a channel for each subject, and an operation for each publisher and subscriber. */
export function asyncApi(design: Design): string {
  const placeholders = placeholdersByName(design.placeholders);
  const channels: Record<string, object> = {};
  const operations: Record<string, object> = {};
  const messages: Record<string, object> = {};
  for (const { planned, words } of subjectModels(design)) {
    const id = camel(words);
    const message = `${id}Message`;
    messages[message] = messageOf(planned, message);
    // The handlers go into `OWN_PARTS`, so an import would add the rates that they cause a second time.
    channels[id] = channelOf({ ...planned, rate: asWritten(planned).rate }, message, placeholders);
    const on = { channel: { $ref: `#/channels/${id}` }, messages: [{ $ref: `#/channels/${id}/messages/${message}` }] };
    const operation = (service: string, action: 'send' | 'receive', more: object): void => {
      const does = action === 'send' ? 'publishes' : 'receives';
      let name = `${key(service)}.${action}.${id}`;
      while (name in operations) name += '_';
      operations[name] = {
        action,
        ...(key(service) === service ? {} : { 'x-service': service }),
        ...on,
        title: `${service} ${does} ${planned.subject}`,
        ...(planned.kind === 'request' && { reply: REPLY }),
        ...more,
      };
    };
    for (const service of planned.publishers ?? []) operation(service, 'send', {});
    for (const subscriber of planned.subscribers ?? []) {
      const queue = subscriberQueue(subscriber);
      operation(
        subscriberName(subscriber),
        'receive',
        queue === null ? {} : { bindings: { nats: { queue, bindingVersion: '0.1.0' } } },
      );
    }
  }
  const document = {
    asyncapi: '3.0.0',
    info: {
      title: design.name,
      version: '1.0.0',
      description: design.description,
    },
    channels,
    operations,
    components: {
      messages,
      schemas: Object.fromEntries(design.schemas.map((schema) => [key(schema.name), schema.schema ?? {}])),
    },
    [OWN_PARTS]: ownParts(design),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** The fields of a design that need no place in `OWN_PARTS`. */
export const IN_ASYNCAPI = new Set(['version', 'name', 'description', 'subjects', 'schemas']);

function ownParts(design: Design): object | undefined {
  const filled = Object.keys(Design.shape)
    .map((field) => [field, design[field]] as const)
    .filter(([field, part]) => !IN_ASYNCAPI.has(field) && Object.keys(part ?? {}).length > 0);
  return filled.length === 0 ? undefined : Object.fromEntries(filled);
}

function channelOf(planned: PlannedSubject, message: string, placeholders: ReadonlyMap<string, Placeholder>): object {
  const names = placeholderNames(planned.subject);
  return {
    address: planned.subject,
    description: planned.purpose,
    messages: { [message]: { $ref: `#/components/messages/${message}` } },
    ...(names.length === 0
      ? {}
      : { parameters: Object.fromEntries(names.map((name) => [name, parameterOf(placeholders.get(name))])) }),
    ...Object.fromEntries(Object.entries(CHANNEL_EXTENSIONS).map(([extension, field]) => [extension, planned[field]])),
  };
}

/** Converts a placeholder to the parameter of a channel. */
export function parameterOf(placeholder: Placeholder | undefined): object {
  if (placeholder === undefined) return {};
  return {
    description: placeholder.description ?? placeholder.type,
    ...(placeholder.type === 'enum' && placeholder.values !== undefined ? { enum: placeholder.values } : {}),
    examples: placeholder.examples,
    'x-type': placeholder.type,
    'x-distinct': placeholder.distinct,
  };
}

function messageOf(planned: PlannedSubject, name: string): object {
  const { schema, example } = planned;
  const payload = typeof schema === 'string' ? { $ref: `#/components/schemas/${key(schema)}` } : schema;
  const isFit = example !== null && typeof example === 'object' && !Array.isArray(example);
  return {
    name,
    contentType: planned.content_type ?? 'application/json',
    payload,
    ...(isFit ? { examples: [{ payload: example }] } : { 'x-example': example }),
  };
}

/** Replaces the characters that are not allowed in component keys. */
function key(text: string): string {
  return text.replace(/[^A-Za-z0-9._-]/g, '_');
}
