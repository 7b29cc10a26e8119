import type { Placeholder, PlannedSubject } from '#features/design/model/document.ts';
import { placeholdersByName } from '#features/design/model/placeholder.ts';
import { placeholderNames } from '#features/design/model/tokens.ts';
import { fields, text, type ImportedDesign, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { placed, reason, remark, type NamedLine, type Reason, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import { furtherDocuments } from '../../source/further-documents.ts';
import { conform } from '../../values/conform.ts';
import { assumedPlaceholders } from '../../values/plain-names.ts';
import { isOnlyDescribed, readName, subjectOf } from '../../values/read-name.ts';
import { addressesOf, destinationsOf, inlineBindings, routingKeysOf } from './asyncapi-bindings.ts';
import { addFacts, addOperations2, jsonSchemaOf, messagesOf, type OnLoss } from './asyncapi-channel.ts';
import { ignoredFields, usedFields } from './asyncapi-fields.ts';
import { addOperations3, type ReadChannel } from './asyncapi-operations.ts';
import { assumedUnits, readOwnParts } from './asyncapi-own-parts.ts';
import { addParameter, lostLists, lostType, placeholderOf } from './asyncapi-parameters.ts';
import {
  lostTargets,
  misplacedReferences,
  missingTargets,
  resolve,
  unfollowedReferences,
  unusedComponents,
} from './asyncapi-references.ts';

/** Imports an AsyncAPI document in YAML or JSON. */
export const importAsyncApiText: ImportFormat = (source) => {
  const [document] = source.documents;
  const { asyncapi, channels } = fields(document);
  if (asyncapi === undefined && !Object.values(fields(channels)).some(isChannel)) return null;
  if (channels === undefined) return { offset: 0, text: 'The AsyncAPI document has no channels' };
  if (Array.isArray(channels))
    return { offset: 0, text: 'The channels of an AsyncAPI document must be a map, and not a list' };
  inlineBindings(fields(document));
  const misfits = conform(source, usedFields(String(asyncapi).startsWith('2')), {
    documents: [document],
    takesNumbers: true,
  });
  const read = importAsyncApi(document, source.lineOf);
  return { ...read, remarks: [...furtherDocuments(source), ...misfits, ...read.remarks] };
};

function lossesOf(owner: string, line: number | null, remarks: Remark[]): OnLoss {
  return (code, about) => remarks.push(placed({ code, about: { ...about, owner } }, line));
}

function isLocalReference(value: unknown): boolean {
  return text(fields(value)['$ref'])?.startsWith('#') === true;
}

function isChannel(value: unknown): boolean {
  return ['publish', 'subscribe', 'address', 'messages'].some((key) => key in fields(value));
}

/**
 * Imports the channels of a parsed AsyncAPI document, 2.x or 3.x, as subjects. Slashes in addresses become dots. In
 * 2.x, `publish` means that the application receives, and `subscribe` means that it sends.
 *
 * @param lineIn finds the lines of the document's fields in the file
 */
export function importAsyncApi(document: unknown, lineIn: LineOf = () => null): ImportedDesign {
  const root = fields(document);
  const lineOf = (channel: string): number | null => lineIn(root['channels'], channel);
  const lines: ReadLine[] = [];
  const { design, remarks } = readOwnParts(root, lineIn);
  const [title, description] = ['title', 'description'].map((key) => text(fields(root['info'])[key]));
  design.name = title ?? 'imported';
  if (description !== undefined) design.description = description;
  const version = text(root['asyncapi']) ?? '';
  if (!/^[23]\./.test(version))
    remarks.push(remark('asyncapi-version', lineIn(root, 'asyncapi'), { version: version || '(none)' }));
  const isVersion2 = version.startsWith('2');
  const placeholders = placeholdersByName(design.placeholders);
  const subjects = new Map<string, PlannedSubject>();
  /** The placeholders from the parameters of the channels read so far, by name. */
  const parameters = new Map<string, Placeholder>();
  const proposed: string[] = [];
  let hasSlashes = false;
  const trimmed: NamedLine[] = [];
  const byChannel = new Map<string, ReadChannel>();
  for (const [id, raw] of Object.entries(fields(root['channels']))) {
    const channel = resolve(root, raw);
    const line = lineOf(id);
    const entry = { part: '', line, found: id };
    const leaveOut = (why: Reason): void => void lines.push({ ...entry, is: 'left out', became: '', why: [why] });
    byChannel.set(id, { channel, planned: [] });
    const ref = text(channel['$ref']);
    if (ref?.startsWith('#') === false && Object.keys(channel).length === 1) {
      leaveOut(reason('channel-elsewhere', { ref }));
      continue;
    }
    const addresses = addressesOf(channel, root);
    if (addresses === null && channel['address'] === null) {
      leaveOut(reason('unknown-address'));
      continue;
    }
    if (addresses === null && !isVersion2) proposed.push(id);
    const named = (addresses ?? [id]).filter((address) => !isOnlyDescribed(address));
    if (named.length === 0) {
      leaveOut(reason('described-address'));
      continue;
    }
    const read = named.map(readName).filter((readName) => readName.subject !== '');
    if (read.length === 0) {
      leaveOut(reason('no-subject'));
      continue;
    }
    remarks.push(...named.flatMap((found) => assumedPlaceholders(found, line)));
    remarks.push(...read.flatMap(({ doubts }) => doubts.map((doubt) => placed(doubt, line))));
    remarks.push(...assumedUnits(channel, root, lineIn));
    for (const { subject } of read.filter((one) => /[,;|?]|^(?:tbd|todo)$/i.test(one.subject)))
      remarks.push(remark('one-subject', line, { subject }));
    for (const name of named) {
      const names = `${name} as ${subjectOf(name)}`;
      if (readName(name).hasEmptyToken) trimmed.push([names, line]);
      if (subjectOf(name) !== name.split('/').filter(Boolean).join('.'))
        remarks.push(remark('rewritten-names', line, { names }));
    }
    if (!hasSlashes && named.some((name) => name.includes('/'))) {
      hasSlashes = true;
      remarks.push(remark('address-slashes', line));
    }
    if (isVersion2 && text(channel['address']) !== undefined && !named.includes(String(channel['address'])))
      remarks.push(remark('lost-address', lineIn(channel, 'address'), { id }));
    const address = isVersion2 ? id : text(channel['address']);
    // Report a binding that names other subjects than the address. Ignore the `:function` suffix that the FastStream
    // framework adds to addresses.
    if (address !== undefined && !named.some((name) => `${address}:`.startsWith(`${name}:`)))
      remarks.push(remark('binding-for-address', line, { named, address }));
    else if (address !== undefined && !named.includes(address))
      remarks.push(remark('address-as-bound', line, { address, named }));
    else if (address === undefined && addresses !== null)
      remarks.push(remark('binding-as-address', line, { id, named }));
    for (const other of [...destinationsOf(channel, root), ...routingKeysOf(channel, root)])
      if (!named.includes(other)) remarks.push(remark('other-binding', line, { id, other }));
    const planned = read.map(({ subject, lost }) => {
      const planned = subjects.get(subject) ?? { subject };
      const isKnown = subjects.has(subject);
      subjects.set(subject, planned);
      const onLoss = lossesOf(subject, line, remarks);
      addFacts(planned, channel, root, onLoss);
      if (isVersion2) addOperations2(planned, channel, design.name, root, onLoss);
      const count = messagesOf(channel, root);
      const why = [...lost, ...(count > 1 ? [reason('several-messages', { count })] : [])];
      lines.push({ ...entry, is: 'subject', became: subject, why: isKnown ? [...why, reason('same-subject')] : why });
      return planned;
    });
    const names = planned.flatMap((item) => placeholderNames(item.subject));
    for (const name of Object.keys(fields(channel['parameters'])).filter((name) => !names.includes(name)))
      remarks.push(remark('unused-parameter', lineIn(channel['parameters'], name), { name, id }));
    for (const name of names) {
      const parameter = resolve(root, fields(channel['parameters'])[name]);
      const inline = read.flatMap((one) => one.placeholders).find((one) => one.name === name && one.type !== 'string');
      // If the placeholder is already known and this channel does not define the parameter, keep the placeholder as it
      // is.
      if (!inline && placeholders.has(name) && Object.keys(parameter).length === 0) {
        if ((parameters.get(name)?.type ?? 'string') !== 'string')
          remarks.push(remark('limited-parameter', line, { name: `{${name}}` }));
        continue;
      }
      const own = inline && Object.keys(parameter).length === 0 ? inline : placeholderOf(name, parameter);
      remarks.push(
        ...lostType(own, parameter, lineIn(channel['parameters'], name)),
        ...lostLists(name, parameter, lineIn),
        ...addParameter(own, parameters, placeholders, line),
      );
    }
    byChannel.set(id, { channel, planned });
  }
  if (proposed[0] !== undefined) remarks.push(remark('id-as-address', lineOf(proposed[0]), { ids: proposed }));
  remarks.push(...addOperations3(root, byChannel, design.name, lineIn));
  design.subjects = [...subjects.values()];
  if (title === undefined && design.subjects.some((one) => one.publishers ?? one.subscribers))
    remarks.push(remark('untitled-application', null, { name: design.name }));
  design.placeholders = [...placeholders.values()];
  const schemas = fields(fields(root['components'])['schemas']);
  design.schemas = Object.entries(schemas).flatMap(([name, payload]) => {
    const onLoss = lossesOf(`The schema ${name}`, lineIn(schemas, name), remarks);
    const schema = jsonSchemaOf({ payload }, root, onLoss);
    const isSchema = typeof schema === 'boolean' || schema === fields(schema);
    if (!isSchema && schema !== undefined && name !== '$ref') onLoss('no-json-schema');
    return isSchema ? { name, schema } : [];
  });
  // Check only the imported channels, because the skipped ones are already reported.
  const taken = [...byChannel.values()].flatMap(({ channel, planned }) => (planned.length > 0 ? channel : []));
  const referring = [
    taken,
    Object.values(fields(root['channels'])).filter(isLocalReference),
    Object.values(fields(root['operations'])).map((operation) => fields(operation)['bindings']),
    root['components'],
  ];
  const payloads = [...design.subjects, ...design.schemas].map(({ schema }) => schema);
  remarks.push(
    ...missingTargets(root, referring, lineIn),
    ...lostTargets(root, payloads, lineIn),
    ...unusedComponents(root, lineIn),
    ...trimmed.slice(0, 1).map(([, line]) => remark('dropped-slashes', line, { names: [...new Map(trimmed).keys()] })),
    ...unfollowedReferences(root, lineIn),
    ...misplacedReferences(root, lineIn),
    ...ignoredFields(root, isVersion2, lineIn),
  );
  return { kind: `AsyncAPI ${version}`.trim(), design, remarks, lines, parts: [] };
}
