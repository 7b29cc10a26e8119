import { OWN_PARTS } from '../export/asyncapi.ts';
import { fields, type Fields } from './imported-design.ts';
import type { Remark } from './remark.ts';
import { unusedFields, type LineOf } from './unused-fields.ts';

const CONTENT_TYPES = [
  'defaultContentType',
  'components/messages/*/contentType',
  'channels/*/messages/*/contentType',
  ...['publish', 'subscribe'].map((verb) => `channels/*/${verb}/message/contentType`),
];
const OF_MESSAGES = ['$ref', 'payload/**', 'examples/$ref', 'examples/payload/**', 'x-example/**'].flatMap((field) => [
  field,
  `oneOf/${field}`,
]);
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

/** Reports the fields of an AsyncAPI document that the design lacks. */
export function ignoredFields(root: Fields, lineOf: LineOf): Remark[] {
  // Do not report an ignored field if its value is what Jetlab's own export writes, because the design then loses
  // nothing.
  const isJson = !/"(?:defaultContentType|contentType)":"(?!application\/json")/.test(JSON.stringify(root));
  const messages = Object.entries(fields(fields(root['components'])['messages']));
  const areNamedById = messages.every(([id, message]) => id === (fields(message)['name'] ?? id));
  const areTitlesDerived = Object.keys(fields(root['operations'])).every((id) => /\.(?:send|receive)\./.test(id));
  const implied = [
    ...(isJson ? CONTENT_TYPES : []),
    ...(fields(root['info'])['version'] === '1.0.0' ? ['info/version'] : []),
    ...(areNamedById ? ['components/messages/*/name'] : []),
    ...(areTitlesDerived ? ['operations/*/title'] : []),
  ];
  return unusedFields([root], [...USED, ...implied], lineOf);
}
