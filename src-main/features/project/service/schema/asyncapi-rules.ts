import { nearestName } from '#basics/text/nearest-name.ts';
import type { JsonSchemas, TokenForm } from '#features/message/model/payload-schema.ts';
import { partOf, referred, type Part } from '#features/message/service/payload/schema/schema-parts.ts';

/** The most `$ref` steps that are followed, because references can form a cycle. */
const MAX_STEPS = 10;
/** Matches the schema formats that are JSON Schema. A document can also contain Avro, RAML and Protobuf schemas. */
const IS_JSON_SCHEMA = /asyncapi|schema\+(?:json|yaml)|openapi/i;

export function isAsyncApi(document: unknown): boolean {
  return 'asyncapi' in partOf(document);
}

/**
 * Returns the payload schemas of the channels of an AsyncAPI document, 2.x or 3.x. A channel with several messages
 * accepts any of them.
 *
 * @param files the document and the files that it refers to, by their URIs
 */
export function asyncApiRules(from: string, uri: string, files: Record<string, unknown>): JsonSchemas {
  const root = partOf(files[uri]);
  const found = (value: unknown): Part => resolved(value, uri, files);
  const unread: NonNullable<JsonSchemas['unread']> = [];
  const rules = Object.entries(partOf(root['channels'])).flatMap(([id, written]) => {
    const channel = found(written);
    const address =
      found(found(channel['bindings'])['nats'])['subject'] ?? ('address' in channel ? channel['address'] : id);
    const messages = [
      ...Object.values(partOf(channel['messages'])),
      ...['publish', 'subscribe'].flatMap((verb) => found(channel[verb])['message'] ?? []),
    ]
      .map(found)
      .flatMap((message) => (Array.isArray(message['oneOf']) ? message['oneOf'].map(found) : [message]));
    const dangling = [channel, ...messages].find((part) => '$ref' in part);
    if (dangling !== undefined) {
      // In version 3, the address is in the channel that is missing.
      const isKnown = typeof address === 'string' && (dangling !== channel || String(root['asyncapi']).startsWith('2'));
      unread.push({
        pattern: isKnown ? patternOf(address) : '>',
        reason: `Jetlab cannot follow its $ref ${String(dangling['$ref'])}`,
      });
      return [];
    }
    const schemas = messages.map((message) => {
      // Since AsyncAPI 3.0, `payload` can have its own `schemaFormat` and `schema`. Otherwise use those of the message.
      const { schemaFormat = message['schemaFormat'], schema = message['payload'] } = wrapped(
        found(message['payload']),
      );
      const contentType = message['contentType'] ?? root['defaultContentType'] ?? 'json';
      const isJson = IS_JSON_SCHEMA.test(String(schemaFormat ?? 'asyncapi')) && /json/i.test(String(contentType));
      return isJson ? schema : undefined;
    });
    // A channel is not checked if one of its messages has no usable schema, because any payload could be that message.
    const isChecked = typeof address === 'string' && schemas.length > 0 && !schemas.includes(undefined);
    if (!isChecked && typeof address === 'string' && messages.some((message) => 'payload' in message))
      unread.push({ pattern: patternOf(address), reason: 'a message of its channel is no JSON with a JSON Schema' });
    const slip = [channel, ...['publish', 'subscribe'].map((verb) => found(channel[verb])), ...messages]
      .flatMap(Object.keys)
      .find(isSlip);
    if (!isChecked && typeof address === 'string' && slip !== undefined)
      unread.push({ pattern: patternOf(address), reason: `its channel has the unknown field ${slip}` });
    if (!isChecked) return [];
    const tokens = tokensOf(address).map((token): TokenForm => {
      const [, start, name = '', end] = /^([^{]*)\{(.*)\}([^}]*)$/.exec(token) ?? [];
      const parameter = found(found(channel['parameters'])[name]);
      const values = parameter['enum'] ?? found(parameter['schema'])['enum'];
      return {
        start,
        end,
        values: Array.isArray(values) ? values.map((value) => `${start}${value}${end}`) : undefined,
      };
    });
    return [{ pattern: patternOf(address), tokens, schemas }];
  });
  return { from, rules, unread, shared: { components: root['components'] ?? {}, channels: root['channels'] ?? {} } };
}

/** Whether a field seems to be meant as one that leads to a schema. */
function isSlip(field: string): boolean {
  const known = ['publish', 'subscribe', 'message', 'messages', 'messageId', 'payload'];
  return field === 'schema' || (!known.includes(field) && nearestName(field, known) !== null);
}

function wrapped(payload: Part): Part {
  return 'schemaFormat' in payload ? payload : {};
}

function tokensOf(address: string): string[] {
  return address.split(/[./]/).filter(Boolean);
}

/** Converts a channel address to a subject pattern: `orders/{id}/created` becomes `orders.*.created`. */
function patternOf(address: string): string {
  return tokensOf(address)
    .map((token) => (token.includes('{') ? '*' : token))
    .join('.');
}

/** Follows `$ref`, also into other files. The result still has a `$ref` that leads nowhere. */
function resolved(value: unknown, rootUri: string, files: Record<string, unknown>): Part {
  let part = partOf(value);
  for (let step = 0; step < MAX_STEPS && typeof part['$ref'] === 'string'; step += 1) {
    const [target] = referred(part['$ref'], rootUri, files);
    if (target === undefined) break;
    part = target.uri === rootUri ? target.part : partOf(withAbsoluteRefs(target.part, target.uri));
  }
  return part;
}

/** Copies a part of a file, so that its references still hold in another one. */
function withAbsoluteRefs(part: unknown, uri: string): unknown {
  return JSON.parse(JSON.stringify(part), (key, value: unknown) =>
    key === '$ref' && typeof value === 'string' ? (URL.parse(value, uri)?.href ?? value) : value,
  );
}
