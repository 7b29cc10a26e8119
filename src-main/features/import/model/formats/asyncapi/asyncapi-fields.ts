import { isSameValue } from '#features/config/model/config-diff.ts';
import { PLACEHOLDER_TYPES } from '#features/design/model/document.ts';
import { CHANNEL_EXTENSIONS, OWN_PARTS, REPLY } from '#features/design/model/export/asyncapi.ts';
import { fields, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { unusedFields, type LineOf } from '../../remarks/unused-fields.ts';
import { resolve } from './asyncapi-references.ts';

const CONTENT_TYPES = [
  'defaultContentType',
  'components/messages/*/contentType',
  'channels/*/messages/*/contentType',
  ...['publish', 'subscribe'].map((verb) => `channels/*/${verb}/message/contentType`),
];
const OF_MESSAGE = ['$ref', 'payload/**', 'examples[]/$ref', 'examples[]/payload/**', 'x-example/**'];
const OF_MESSAGES = OF_MESSAGE.flatMap((field) => [field, `oneOf[]/${field}`]);
const bindingsWith = (ofAll: readonly string[], own: Readonly<Record<string, readonly string[]>>): string[] =>
  Object.entries({ '*': [], ...own }).flatMap(([protocol, more]) =>
    ['$ref', 'bindingVersion', ...ofAll, ...more].map((field) => `${protocol}/${field}`),
  );
const OF_CHANNEL_BINDINGS = bindingsWith(['topic', 'channel', 'destination', 'queue/name'], {
  nats: ['subject', 'queue'],
});
const OF_BINDINGS_2 = bindingsWith([], { nats: ['queue'], amqp: ['cc[]?'] });
const OF_BINDINGS_3 = bindingsWith([], { nats: ['queue'] });
const OF_OPERATIONS_2 = [
  ...OF_BINDINGS_2.map((binding) => `bindings/${binding}`),
  ...OF_MESSAGES.map((message) => `message/${message}`),
  '$ref',
  'bindings/$ref',
];
const OF_OPERATIONS_3 = [
  ...OF_BINDINGS_3.map((binding) => `bindings/${binding}`),
  '$ref',
  'bindings/$ref',
  'action',
  'channel/$ref',
  'messages[]/$ref',
  'x-service',
];
const OF_PARAMETERS = [
  '$ref',
  'enum[]',
  'examples[]',
  'description',
  `x-type:${PLACEHOLDER_TYPES.join('|')}`,
  'x-distinct:number',
  ...['enum[]', 'examples[]', 'format', 'type'].map((item) => `schema/${item}`),
];
const OF_CHANNELS = [
  '$ref',
  'bindings/$ref',
  'address',
  'description',
  'summary',
  'title',
  ...Object.entries(CHANNEL_EXTENSIONS).map(([extension, field]) =>
    field === 'rate' || field === 'size' ? `${extension}:number` : extension,
  ),
  ...OF_CHANNEL_BINDINGS.map((binding) => `bindings/${binding}`),
  ...OF_PARAMETERS.map((parameter) => `parameters/*/${parameter}`),
  ...OF_MESSAGES.map((message) => `messages/*/${message}`),
];

/** The fields that this importer reads. Only version 2 has operations inside its channels. */
export function usedFields(isVersion2: boolean): string[] {
  const inChannels = OF_OPERATIONS_2.flatMap((operation) => [`publish/${operation}`, `subscribe/${operation}`]);
  const parts = {
    channels: isVersion2 ? [...OF_CHANNELS, ...inChannels] : OF_CHANNELS,
    operations: OF_OPERATIONS_3,
    messages: OF_MESSAGES,
    parameters: OF_PARAMETERS,
    channelBindings: ['$ref', ...OF_CHANNEL_BINDINGS],
    operationBindings: ['$ref', ...(isVersion2 ? OF_BINDINGS_2 : OF_BINDINGS_3)],
  };
  return [
    'asyncapi',
    'info/title',
    'info/description',
    `${OWN_PARTS}/**`,
    'components/schemas/*/**',
    ...Object.entries(parts).flatMap(([part, of]) => of.map((item) => `components/${part}/*/${item}`)),
    ...(['channels', 'operations'] as const).flatMap((part) => parts[part].map((item) => `${part}/*/${item}`)),
  ];
}

/** Reports the fields of an AsyncAPI document that the design lacks. */
export function ignoredFields(root: Fields, isVersion2: boolean, lineOf: LineOf): Remark[] {
  // Do not report an ignored field if its value is what Jetlab's own export writes, because the design then loses
  // nothing.
  const messages = Object.entries(fields(fields(root['components'])['messages']));
  const areNamedById = messages.every(([id, message]) => id === (fields(message)['name'] ?? id));
  const areIdsDerived = Object.keys(fields(root['operations'])).every((id) => /\.(?:send|receive)\./.test(id));
  // The export makes names and titles from the subjects, so those of any other document are lost.
  const isOwn = OWN_PARTS in root;
  const replies = Object.values(fields(root['operations'])).flatMap((operation) => fields(operation)['reply'] ?? []);
  const implied = [
    ...CONTENT_TYPES,
    ...(replies.every((reply) => isSameValue(reply, REPLY)) ? ['operations/*/reply/**'] : []),
    ...(fields(root['info'])['version'] === '1.0.0' ? ['info/version'] : []),
    ...(isOwn && areNamedById ? ['components/messages/*/name'] : []),
    ...(isOwn && Object.entries(fields(root['operations'])).every((entry) => hasOwnTitle(entry, root))
      ? ['operations/*/title']
      : []),
  ];
  const hasIds = !areIdsDerived || (!isOwn && (!isVersion2 || messages.length > 0));
  const code = implied.includes('info/version') ? 'without-ids-and-version' : 'without-ids';
  const ids = hasIds ? [remark(code, lineOf(root, 'operations') ?? lineOf(root, 'channels'))] : [];
  return [...unusedFields([root], [...usedFields(isVersion2), ...implied], lineOf), ...ids];
}

/** Whether an operation has the title that Jetlab's export gives it. */
function hasOwnTitle([id, operation]: [string, unknown], root: Fields): boolean {
  const { title, action, channel, 'x-service': service = id.split(/\.(?:send|receive)\./)[0] } = fields(operation);
  return title === [service, action === 'send' ? 'publishes' : 'receives', resolve(root, channel)['address']].join(' ');
}
