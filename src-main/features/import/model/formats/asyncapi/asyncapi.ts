import type { Placeholder, PlannedSubject } from '#features/design/model/document.ts';
import { placeholdersByName } from '#features/design/model/placeholder.ts';
import { placeholderNames } from '#features/design/model/tokens.ts';
import { fields, text, type ImportedDesign, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { droppedSlashes } from '../../remarks/dropped-slashes.ts';
import { assumed, changed, leftOut } from '../../remarks/remark.ts';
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
  design.name = text(fields(root['info'])['title']) ?? 'imported';
  const description = text(fields(root['info'])['description']);
  if (description !== undefined) design.description = description;
  const version = text(root['asyncapi']) ?? '';
  if (!/^[23]\./.test(version))
    remarks.push(
      assumed(
        `Jetlab does not know AsyncAPI version ${version || '(none)'} and reads the file as 3.0.`,
        lineIn(root, 'asyncapi'),
      ),
    );
  const isVersion2 = version.startsWith('2');
  const placeholders = placeholdersByName(design.placeholders);
  const subjects = new Map<string, PlannedSubject>();
  /** The placeholders from the parameters of the channels read so far, by name. */
  const parameters = new Map<string, Placeholder>();
  const proposed: string[] = [];
  let hasSlashes = false;
  const spellings: Pick<ReadLine, 'part' | 'line' | 'found' | 'became'>[] = [];
  const byChannel = new Map<string, ReadChannel>();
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
      leaveOut('Its address is unknown, or only known at run time.');
      continue;
    }
    if (addresses === null && !isVersion2) proposed.push(id);
    const named = (addresses ?? [id]).filter((address) => !isOnlyDescribed(address));
    if (named.length === 0) {
      leaveOut('Its address looks like a description.');
      continue;
    }
    const read = named.map(readName).filter((readName) => readName.subject !== '');
    if (read.length === 0) {
      leaveOut('Its address names no subject.');
      continue;
    }
    remarks.push(...named.flatMap((found) => assumedPlaceholders(found, lineOf(id))));
    remarks.push(...read.flatMap(({ doubts }) => doubts.map((doubt) => assumed(doubt, lineOf(id)))));
    remarks.push(...assumedUnits(channel, root, lineIn));
    for (const { subject } of read.filter((one) => /[,;|?]|^(?:tbd|todo)$/i.test(one.subject)))
      remarks.push(assumed(`Jetlab takes “${subject}” as one subject.`, lineOf(id)));
    spellings.push(...named.map((found) => ({ part: '', line: lineOf(id), found, became: subjectOf(found) })));
    for (const name of named)
      if (subjectOf(name) !== name.split('/').filter(Boolean).join('.'))
        remarks.push(changed(`The design has ${name} as ${subjectOf(name)}.`, lineOf(id)));
    if (!hasSlashes && named.some((name) => name.includes('/'))) {
      hasSlashes = true;
      remarks.push(changed('The slashes in addresses became dots.', lineOf(id)));
    }
    if (isVersion2 && text(channel['address']) !== undefined && !named.includes(String(channel['address'])))
      remarks.push(leftOut(`The design lacks the address of ${id}.`, lineIn(channel, 'address')));
    const address = isVersion2 ? id : text(channel['address']);
    // Report a binding that names other subjects than the address. Ignore the `:function` suffix that the FastStream
    // framework adds to addresses.
    if (address !== undefined && !named.some((name) => `${address}:`.startsWith(`${name}:`)))
      remarks.push(assumed(`The design has ${named.join(', ')} from a binding in place of ${address}.`, lineOf(id)));
    else if (address !== undefined && !named.includes(address))
      remarks.push(changed(`The design has ${address} as ${named.join(', ')}, as its binding does.`, lineOf(id)));
    else if (address === undefined && addresses !== null)
      remarks.push(assumed(`${id} has no address. The design has ${named.join(', ')} from a binding.`, lineOf(id)));
    for (const other of [...destinationsOf(channel, root), ...routingKeysOf(channel, root)].filter(
      (name) => !named.includes(name),
    ))
      remarks.push(leftOut(`Another binding of ${id} names ${other}.`, lineOf(id)));
    const planned = read.map(({ subject, lost }) => {
      const planned = subjects.get(subject) ?? { subject };
      const isKnown = subjects.has(subject);
      subjects.set(subject, planned);
      const onLoss: OnLoss = (sentence) => remarks.push(leftOut(`${subject} ${sentence}`, lineOf(id)));
      addFacts(planned, channel, root, onLoss);
      if (isVersion2) addOperations2(planned, channel, design.name, root, onLoss);
      const count = messagesOf(channel, root);
      const first =
        count > 1 ? `It has ${count} messages, and the design has the payload of at most one, the first.` : '';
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
    const names = planned.flatMap((item) => placeholderNames(item.subject));
    for (const name of Object.keys(fields(channel['parameters'])).filter((name) => !names.includes(name)))
      remarks.push(
        leftOut(
          `The parameter ${name} is no placeholder in the subject that the design has for ${id}.`,
          lineIn(channel['parameters'], name),
        ),
      );
    for (const name of names) {
      const parameter = resolve(root, fields(channel['parameters'])[name]);
      const inline = read.flatMap((one) => one.placeholders).find((one) => one.name === name && one.type !== 'string');
      // If the placeholder is already known and this channel does not define the parameter, keep the placeholder as it
      // is.
      if (!inline && placeholders.has(name) && Object.keys(parameter).length === 0) {
        if ((parameters.get(name)?.type ?? 'string') !== 'string')
          remarks.push(
            assumed(`{${name}} can be anything here. The design limits it as an earlier channel does.`, lineOf(id)),
          );
        continue;
      }
      const own = inline && Object.keys(parameter).length === 0 ? inline : placeholderOf(name, parameter);
      remarks.push(
        ...lostType(own, parameter, lineIn(channel['parameters'], name)),
        ...lostLists(name, parameter, lineIn),
        ...addParameter(own, parameters, placeholders, lineOf(id)),
      );
    }
    byChannel.set(id, { channel, planned });
  }
  if (proposed.length > 0) {
    const which = proposed.join(', ');
    remarks.push(
      assumed(
        `Jetlab found no address of these channels, so it proposes their names as subjects: ${which}.`,
        lineOf(proposed[0] ?? ''),
      ),
    );
  }
  remarks.push(...addOperations3(root, byChannel, design.name, lineIn));
  design.subjects = [...subjects.values()];
  if (
    text(fields(root['info'])['title']) === undefined &&
    design.subjects.some((one) => one.publishers ?? one.subscribers)
  )
    remarks.push(assumed(`The file has no info.title, so Jetlab calls its application ${design.name}.`));
  design.placeholders = [...placeholders.values()];
  const schemas = fields(fields(root['components'])['schemas']);
  design.schemas = Object.entries(schemas).flatMap(([name, payload]) => {
    const onLoss: OnLoss = (sentence) => remarks.push(leftOut(`The schema ${name} ${sentence}`, lineIn(schemas, name)));
    const schema = jsonSchemaOf({ payload }, root, onLoss);
    const isSchema = typeof schema === 'boolean' || schema === fields(schema);
    if (!isSchema && schema !== undefined && name !== '$ref') onLoss('is no JSON Schema.');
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
  remarks.push(...missingTargets(root, referring, lineIn), ...lostTargets(root, payloads, lineIn));
  for (const [part, name] of unusedComponents(root))
    remarks.push(
      leftOut(
        `Nothing refers to components.${part}.${name}, as far as Jetlab reads the file.`,
        lineIn(fields(root['components'])[part], name),
      ),
    );
  remarks.push(
    ...droppedSlashes(spellings),
    ...unfollowedReferences(root, lineIn),
    ...misplacedReferences(root, lineIn),
    ...ignoredFields(root, isVersion2, lineIn),
  );
  return { kind: `AsyncAPI ${version}`.trim(), design, remarks, lines, parts: [] };
}
