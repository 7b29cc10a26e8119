import {
  DURABILITIES,
  PLACEHOLDER_TYPES,
  SUBJECT_KINDS,
  subscriberName,
  subscriberQueue,
  type Placeholder,
  type PlannedSubject,
} from '../document.ts';
import { OWN_PARTS } from '../export/asyncapi.ts';
import { placeholdersByName } from '../placeholder.ts';
import { readDesign } from '../text/read-design.ts';
import { placeholderNames } from '../tokens.ts';
import {
  fields,
  items,
  text,
  type Fields,
  type ImportedDesign,
  type ImportFormat,
  type ReadLine,
} from './imported-design.ts';
import { isOnlyDescribed, readName } from './read-name.ts';
import { assumed, changed, leftOut, type Remark } from './remark.ts';
import { unusedFields } from './unused-fields.ts';

/** Imports an AsyncAPI document in YAML or JSON. */
export const importAsyncApiText: ImportFormat = (source) => {
  const [document] = source.documents;
  const { asyncapi, channels } = fields(document);
  if (asyncapi === undefined && !Object.values(fields(channels)).some(isChannel)) return null;
  if (channels === undefined) return { offset: 0, text: 'The AsyncAPI document has no channels' };
  return importAsyncApi(document, (id) => source.lineOf(channels, id));
};

function isChannel(value: unknown): boolean {
  return ['publish', 'subscribe', 'address', 'messages'].some((key) => key in fields(value));
}

/**
 * Imports the channels of a parsed AsyncAPI document, 2.x or 3.x, as subjects. Slashes in addresses become dots. In
 * 2.x, `publish` means that the application receives, and `subscribe` means that it sends.
 *
 * @param lineOf returns the line number of a channel in the file
 */
export function importAsyncApi(document: unknown, lineOf: (id: string) => number | null = () => null): ImportedDesign {
  const root = fields(document);
  const remarks: Remark[] = [];
  const lines: ReadLine[] = [];
  const { design, issues } = readDesign(fields(root[OWN_PARTS]));
  remarks.push(...issues.map((issue) => leftOut(`${OWN_PARTS}: ${issue.text}.`)));
  design.name = text(fields(root['info'])['title']) ?? 'imported';
  const description = text(fields(root['info'])['description']);
  if (description !== undefined) design.description = description;
  const version = text(root['asyncapi']) ?? '';
  if (!/^[23]\./.test(version))
    remarks.push(assumed(`Jetlab does not know AsyncAPI version ${version || '(none)'} and reads the file as 3.0.`));
  const isVersion2 = version.startsWith('2');
  const placeholders = placeholdersByName(design.placeholders);
  const subjects = new Map<string, PlannedSubject>();
  /** The placeholders from the parameters of the channels read so far, by name. */
  const parameters = new Map<string, Placeholder>();
  const proposed: string[] = [];
  const byChannel = new Map<string, { channel: Fields; planned: PlannedSubject[] }>();
  for (const [id, raw] of Object.entries(fields(root['channels']))) {
    const channel = resolve(root, raw);
    const leaveOut = (why: string): void =>
      void lines.push({ part: '', line: lineOf(id), found: id, is: 'left out', became: '', why });
    byChannel.set(id, { channel, planned: [] });
    const ref = text(channel['$ref']);
    if (ref?.startsWith('#') === false && Object.keys(channel).length === 1) {
      leaveOut(`The channel is in another file, ${ref}.`);
      continue;
    }
    const addresses = addressesOf(channel, root);
    if (addresses === null && channel['address'] === null) {
      leaveOut('Its address is only known at run time.');
      continue;
    }
    if (addresses === null && !isVersion2) proposed.push(id);
    const named = (addresses ?? [id]).filter((address) => !isOnlyDescribed(address));
    if (named.length === 0) {
      leaveOut('Its address is only a description.');
      continue;
    }
    const read = named.map(readName).filter((readName) => readName.subject !== '');
    if (read.length === 0) {
      leaveOut('Its address names no subject.');
      continue;
    }
    const address = isVersion2 ? id : text(channel['address']);
    // Report a binding that names other subjects than the address. Ignore the `:function` suffix that the FastStream
    // framework adds to addresses.
    if (address !== undefined && !named.some((name) => `${address}:`.startsWith(`${name}:`)))
      remarks.push(changed(`The design has ${named.join(', ')} from a binding in place of ${address}.`, lineOf(id)));
    const planned = read.map(({ subject, lost }) => {
      const planned = subjects.get(subject) ?? { subject };
      const isKnown = subjects.has(subject);
      subjects.set(subject, planned);
      const onLoss: OnLoss = (sentence) => remarks.push(leftOut(`${subject} ${sentence}`, lineOf(id)));
      addFacts(planned, channel, root, onLoss);
      if (isVersion2) addOperations2(planned, channel, design.name, root, onLoss);
      const count = messagesOf(channel, root);
      const first = count > 1 ? `It has ${count} messages, and the design has the payload of the first one.` : '';
      const why = [lost, first, isKnown ? 'The same subject again.' : ''].filter(Boolean).join(' ');
      lines.push({
        part: '',
        line: lineOf(id),
        found: id,
        is: 'subject',
        became: subject,
        why,
        whyIs: count > 1 ? 'left out' : 'changed',
      });
      return planned;
    });
    for (const name of planned.flatMap((item) => placeholderNames(item.subject))) {
      const parameter = resolve(root, fields(channel['parameters'])[name]);
      // If the placeholder is already known and this channel does not define the parameter, keep the placeholder as it
      // is.
      if (placeholders.has(name) && Object.keys(parameter).length === 0) continue;
      const own = placeholderOf(name, parameter);
      const earlier = parameters.get(name) ?? own;
      const values = earlier.values && own.values && [...new Set([...earlier.values, ...own.values])];
      if (earlier.type !== own.type)
        remarks.push(
          leftOut(
            `{${name}} has the type ${own.type} here. The design has ${earlier.type}, from an earlier channel.`,
            lineOf(id),
          ),
        );
      else if (values?.length !== earlier.values?.length || values?.length !== own.values?.length)
        remarks.push(
          changed(`{${name}} has other values in an earlier channel. The design allows all of them.`, lineOf(id)),
        );
      parameters.set(name, { ...earlier, ...(values && { values }) });
      const known = placeholders.get(name);
      if (known === undefined) placeholders.set(name, own);
      else if (known.type === 'enum' && values !== undefined) placeholders.set(name, { ...known, values });
    }
    byChannel.set(id, { channel, planned });
  }
  if (proposed.length > 0) {
    const which = proposed.join(', ');
    remarks.push(assumed(`These channels have no address, so Jetlab proposes their names as subjects: ${which}.`));
  }
  for (const [id, raw] of Object.entries(fields(root['operations']))) {
    const operation = resolve(root, raw);
    const ref = text(fields(operation['channel'])['$ref']) ?? '';
    const on = byChannel.get(keyIn(ref.slice(ref.lastIndexOf('/') + 1)));
    if (on === undefined) {
      remarks.push(
        leftOut(
          `Jetlab left out operation ${id}, because channels does not have its channel ${ref || '(none)'}.`,
          lineOf(id),
        ),
      );
      continue;
    }
    if (operation['action'] !== 'send' && operation['action'] !== 'receive')
      remarks.push(assumed(`The action of operation ${id} is neither send nor receive. Jetlab takes it as receive.`));
    // Without `x-service`, take the service from the operation id, which Jetlab's own export writes as
    // `billing.receive.ordersPaid`.
    const service = text(operation['x-service']) ?? /^(.+?)\.(?:send|receive)\./.exec(id)?.[1] ?? design.name;
    const queue = queueOf(operation, root) ?? queueOf(on.channel, root);
    for (const planned of on.planned) addService(planned, operation['action'] === 'send', service, queue);
  }
  for (const [id, { channel, planned }] of byChannel) {
    const queue = queueOf(channel, root);
    const isUsed = planned.every(({ subscribers = [] }) => subscribers.some((own) => subscriberQueue(own) === queue));
    if (queue !== undefined && !isUsed)
      remarks.push(leftOut(`No operation receives from ${id} in its queue group ${queue}.`, lineOf(id)));
  }
  design.subjects = [...subjects.values()];
  design.placeholders = [...placeholders.values()];
  const schemas = fields(fields(root['components'])['schemas']);
  design.schemas = Object.entries(schemas).map(([name, schema]) => ({ name, schema }));
  // Check only the imported channels, because the skipped ones are already reported.
  const taken = [...byChannel.values()].flatMap(({ channel, planned }) => (planned.length > 0 ? channel : []));
  const open = [...new Set(openReferences(root, [taken, root['components']]))];
  const more = open.length > MAX_NAMED ? ` and ${open.length - MAX_NAMED} more` : '';
  if (open.length > 0)
    remarks.push(
      leftOut(`The file does not have what these references point to: ${open.slice(0, MAX_NAMED).join(', ')}${more}.`),
    );
  const isNumbered = fields(root['info'])['version'] !== '1.0.0';
  // A content type of JSON is not reported as ignored, because the payloads of a design are always JSON.
  const isJson = !/"(?:defaultContentType|contentType)":"(?!application\/json")/.test(JSON.stringify(document));
  const unused = unusedFields(
    [document],
    [...USED, ...(isJson ? CONTENT_TYPES : []), ...(isNumbered ? [] : ['info/version'])],
  );
  if (unused !== null) remarks.push(leftOut(unused));
  return { kind: `AsyncAPI ${version}`.trim(), design, remarks, lines, parts: [] };
}

const MAX_NAMED = 5;
const CONTENT_TYPES = [
  'defaultContentType',
  'components/messages/*/contentType',
  'channels/*/messages/*/contentType',
  ...['publish', 'subscribe'].map((verb) => `channels/*/${verb}/message/contentType`),
];
const OF_MESSAGES = [
  // `name`, `title` and `messageId` only identify a message for tools, so they are not reported as left out.
  'name',
  'title',
  'messageId',
  '$ref',
  'payload/**',
  'examples/**',
  'x-example/**',
  'oneOf/**',
];
const OF_BINDINGS = ['$ref', 'bindingVersion', 'subject', 'topic', 'channel', 'destination', 'cc', 'queue/name'].map(
  (item) => `*/${item}`,
);
const OF_OPERATIONS = [
  ...OF_BINDINGS.map((binding) => `bindings/${binding}`),
  ...OF_MESSAGES.map((message) => `message/${message}`),
  '$ref',
  'bindings/$ref',
  'action',
  'channel/$ref',
  'messages/$ref',
  'operationId',
  'title',
  'x-service',
];
const OF_PARAMETERS = [
  '$ref',
  'enum',
  'examples',
  'description',
  'x-type',
  'x-distinct',
  ...['enum', 'examples', 'format', 'type'].map((item) => `schema/${item}`),
];
const OF_CHANNELS = [
  '$ref',
  'bindings/$ref',
  'address',
  'description',
  'summary',
  'title',
  'x-kind',
  'x-durability',
  'x-rate',
  'x-size',
  'x-owner',
  ...OF_BINDINGS.map((binding) => `bindings/${binding}`),
  ...OF_PARAMETERS.map((parameter) => `parameters/*/${parameter}`),
  ...OF_MESSAGES.map((message) => `messages/*/${message}`),
  ...OF_OPERATIONS.flatMap((operation) => [`publish/${operation}`, `subscribe/${operation}`]),
];
const PARTS = {
  channels: OF_CHANNELS,
  operations: OF_OPERATIONS,
  messages: OF_MESSAGES,
  parameters: OF_PARAMETERS,
  channelBindings: OF_BINDINGS,
  operationBindings: OF_BINDINGS,
};
/** The fields that this importer reads. */
const USED = [
  'asyncapi',
  'info/title',
  'info/description',
  `${OWN_PARTS}/**`,
  'components/schemas/**',
  ...Object.entries(PARTS).flatMap(([part, of]) =>
    of.flatMap((item) => [`${part}/*/${item}`, `components/${part}/*/${item}`]),
  ),
];

function messagesOf(channel: Fields, root: Fields): number {
  const message = ['publish', 'subscribe'].map((verb) => resolve(root, fields(channel[verb])['message']));
  return Math.max(
    Object.keys(fields(channel['messages'])).length,
    ...message.map((fields) => items(fields['oneOf']).length),
  );
}

/** Reports a detail of a subject that the import cannot keep. The report puts the subject's name before `sentence`. */
type OnLoss = (sentence: string) => void;

function addFacts(planned: PlannedSubject, channel: Fields, root: Fields, onLoss: OnLoss): void {
  const purpose = text(channel['description']) ?? text(channel['summary']) ?? text(channel['title']);
  if (purpose !== undefined && purpose !== (planned.purpose ?? purpose))
    onLoss('has several descriptions, and the design has the last one.');
  if (purpose !== undefined) planned.purpose = purpose;
  const kind = SUBJECT_KINDS.find((kind) => kind === channel['x-kind']);
  const durability = DURABILITIES.find((durability) => durability === channel['x-durability']);
  if (kind !== undefined) planned.kind = kind;
  if (durability !== undefined) planned.durability = durability;
  if (typeof channel['x-rate'] === 'number') planned.rate = channel['x-rate'];
  if (typeof channel['x-size'] === 'number') planned.size = channel['x-size'];
  const owner = text(channel['x-owner']);
  if (owner !== undefined) planned.owner = owner;
  const [message] = Object.values(fields(channel['messages']));
  if (message !== undefined) addMessage(planned, resolve(root, message), root, onLoss);
}

/**
 * Sets the payload of a subject from an AsyncAPI message. A subject has only one payload, so the first of `oneOf` is
 * used.
 */
function addMessage(planned: PlannedSubject, given: Fields, root: Fields, onLoss: OnLoss): void {
  const message = Array.isArray(given['oneOf']) ? resolve(root, given['oneOf'][0]) : given;
  const earlier = planned.schema;
  const payload = jsonSchemaOf(message, onLoss);
  const ref = text(fields(payload)['$ref']);
  if (ref?.startsWith('#/components/schemas/') === true) planned.schema = keyIn(ref.slice(ref.lastIndexOf('/') + 1));
  else if (typeof payload === 'boolean') planned.schema = payload;
  else if (typeof payload === 'object' && payload !== null) planned.schema = fields(payload);
  if (earlier !== undefined && JSON.stringify(earlier) !== JSON.stringify(planned.schema)) {
    onLoss('has several payloads, and the design has only one.');
    delete planned.example;
  }
  const [example, ...others] = items(message['examples']);
  if (others.length > 0) onLoss('has several examples, and the design has the first one.');
  const shown = message['x-example'] ?? fields(resolve(root, example))['payload'];
  if (shown !== undefined) planned.example = shown;
}

/** Returns a message's payload schema, unless it has a format such as Avro. */
function jsonSchemaOf(message: Fields, onLoss: OnLoss): unknown {
  const { payload } = message;
  // Version 3 wraps the schema and its format in the payload. Version 2 has the format beside the payload.
  const wrapped = text(fields(payload)['schemaFormat']);
  const format = wrapped ?? text(message['schemaFormat']);
  if (format === undefined || /asyncapi|openapi|application\/schema\+/.test(format))
    return wrapped === undefined ? payload : fields(payload)['schema'];
  onLoss(`has a payload of the format ${format}, and a design takes only JSON Schema.`);
  return undefined;
}

function addOperations2(planned: PlannedSubject, channel: Fields, service: string, root: Fields, onLoss: OnLoss): void {
  for (const [verb, list] of [
    ['publish', 'subscribers'],
    ['subscribe', 'publishers'],
  ] as const) {
    if (channel[verb] === undefined) continue;
    const operation = fields(channel[verb]);
    addService(planned, list === 'publishers', service, queueOf(operation, root) ?? queueOf(channel, root));
    const message = resolve(root, operation['message']);
    if (Object.keys(message).length > 0) addMessage(planned, message, root, onLoss);
  }
}

function addService(planned: PlannedSubject, isPublisher: boolean, name: string, queue: string | undefined): void {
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

/** The queue group from the NATS binding. It is a field of operations, but FastStream writes it into the channel. */
function queueOf(owner: Fields, root: Fields): string | undefined {
  return text(natsBinding(owner, root)['queue']);
}

function natsBinding(owner: Fields, root: Fields): Fields {
  return resolve(root, resolve(root, owner['bindings'])['nats']);
}

/**
 * Returns the addresses of a channel; `null` if the document has none. Prefers the protocol binding, because tools such
 * as FastStream name the channel after a function. FastStream separates several subjects with commas.
 */
function addressesOf(channel: Fields, root: Fields): string[] | null {
  const bindings = resolve(root, channel['bindings']);
  const bound = text(fields(bindings['nats'])['subject']);
  if (bound !== undefined) return bound.split(/[,\s]+/).filter(Boolean);
  for (const protocol of Object.keys(bindings)) {
    const { topic, channel: named, queue, destination } = resolve(root, bindings[protocol]);
    const name = text(topic) ?? text(named) ?? text(fields(queue)['name']) ?? text(destination);
    if (name !== undefined) return [name];
  }
  const address = text(channel['address']);
  return routingKeysOf(channel, root) ?? (address === undefined ? null : [address]);
}

/**
 * Finds the AMQP routing keys in a channel's operations. The FastStream framework writes them there, and names a
 * publisher's channel after the exchange instead.
 */
function routingKeysOf(channel: Fields, root: Fields): string[] | undefined {
  for (const verb of ['publish', 'subscribe']) {
    const { cc } = fields(resolve(root, fields(channel[verb])['bindings'])['amqp']);
    const keys = [cc].flat().flatMap((key) => text(key) ?? []);
    if (keys.length > 0) return keys;
  }
  return undefined;
}

function placeholderOf(name: string, parameter: Fields): Placeholder {
  const schema = fields(parameter['schema']);
  const values = strings(parameter['enum']) ?? strings(schema['enum']);
  const examples = strings(parameter['examples']) ?? strings(schema['examples']);
  const given = PLACEHOLDER_TYPES.find((type) => type === parameter['x-type']);
  const format = schema['format'];
  const type =
    given ??
    (values !== undefined
      ? 'enum'
      : format === 'uuid'
        ? 'uuid'
        : format === 'date'
          ? 'date'
          : schema['type'] === 'integer'
            ? 'integer'
            : 'string');
  const distinct = parameter['x-distinct'];
  const description = text(parameter['description']);
  return {
    name,
    type,
    values,
    examples,
    ...(typeof distinct === 'number' ? { distinct } : {}),
    ...(description === undefined || description === type ? {} : { description }),
  };
}

/** Follows `$ref` references inside the document, at most ten in a row, because they can form a cycle. */
function resolve(root: Fields, value: unknown): Fields {
  let found = fields(value);
  for (let step = 0; step < 10; step += 1) {
    const ref = text(found['$ref']);
    if (ref === undefined || !ref.startsWith('#/')) return found;
    found = fields(targetOf(root, ref));
  }
  return found;
}

/** The value that a reference inside the document points to. */
function targetOf(root: Fields, ref: string): unknown {
  let next: unknown = root;
  for (const key of ref.slice(2).split('/').map(keyIn))
    next = typeof next === 'object' && next !== null && Object.hasOwn(next, key) ? (next as Fields)[key] : undefined;
  return next;
}

/**
 * Lists the `$ref`s that cannot be resolved: those to other files and to missing components. Other local references are
 * not checked, because they can be relative to their schema.
 */
function openReferences(root: Fields, value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const ref = text(fields(value)['$ref']) ?? '#';
  const isOpen = !ref.startsWith('#') || (ref.startsWith('#/components/') && targetOf(root, ref) === undefined);
  return isOpen ? [ref] : Object.values(value).flatMap((inner) => openReferences(root, inner));
}

/** Decodes one segment of a reference into a key. References are URIs, so braces can be percent-encoded. */
function keyIn(part: string): string {
  return decoded(part).replaceAll('~1', '/').replaceAll('~0', '~');
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    // Decoding failed, so the percent sign is part of the name.
    return part;
  }
}

function strings(value: unknown): string[] | undefined {
  return Array.isArray(value) && value.length > 0 ? value.map(String) : undefined;
}
