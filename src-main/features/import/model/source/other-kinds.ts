import { includesIn } from '../formats/server-conf/includes.ts';
import { csvRows } from '../formats/table/table-text.ts';
import { hasTransposed, TRANSPOSED } from '../formats/table/transposed-table.ts';
import { fields, type Fields } from '../imported-design.ts';
import { reason } from '../remarks/remark.ts';
import { sentenceOf } from '../remarks/sentence.ts';
import type { ImportSource } from './source.ts';

const SERVER_CONF =
  'It looks like a configuration of nats-server, but Jetlab finds no accounts, permissions or mappings.';

/**
 * Known kinds of file that have nothing to import. Each entry has a function that recognizes the kind, and the
 * explanation for the user.
 */
const KINDS: readonly [is: (source: ImportSource, first: Fields) => boolean, sentence: string][] = [
  [(_, { openapi, swagger }) => (openapi ?? swagger) !== undefined, 'It is an OpenAPI document. HTTP has no subjects.'],
  [
    (_, { services }) =>
      Object.values(fields(services)).some((own) => 'image' in fields(own) || 'build' in fields(own)),
    'It is a Docker Compose file in which Jetlab finds no streams or topics.',
  ],
  [
    (_, { type, fields: of }) => type === 'record' && Array.isArray(of),
    'It is an Avro schema. A schema has no topics.',
  ],
  [
    (_, { $schema, properties }) => $schema !== undefined && properties !== undefined,
    'It is a JSON Schema. A schema has no subjects.',
  ],
  [
    (_, { kind, apiVersion, patches, patchesStrategicMerge, resources }) =>
      kind === 'Kustomization' ||
      (apiVersion === undefined && Array.isArray(resources) && (patches ?? patchesStrategicMerge) !== undefined),
    sentenceOf(reason('kustomization')),
  ],
  [
    ({ text }, { kind }) =>
      kind !== undefined && /\.conf: *\|/.test(text) && /^ +(?:accounts|authorization|mappings)\b/m.test(text),
    'It has a configuration of nats-server inside a Kubernetes resource. Save that as a file, and import it.',
  ],
  [
    (_, { apiVersion, kind }) => typeof apiVersion === 'string' && typeof kind === 'string',
    'It has Kubernetes resources, but Jetlab finds none of NACK, and no topics.',
  ],
  [
    ({ text }) => /^\s*(?:resource|module|variable|provider)\s+"/m.test(text),
    'It is a Terraform file without the resources that Jetlab reads: jetstream_stream, jetstream_consumer, jetstream_kv_bucket, rabbitmq_binding and topics.',
  ],
  [
    (_, first) => 'server_id' in first && ('account_details' in first || 'reserved_storage' in first),
    'It is the page /jsz without configurations. Ask for /jsz?accounts=true&streams=true&consumers=true&config=true, without an offset.',
  ],
  [
    ({ text }) => /^\s*syntax\s*=\s*"proto\d"/m.test(text),
    'It is a Protobuf file. Jetlab reads no subjects from a schema.',
  ],
  [
    ({ text }) =>
      /^\s*system_account\s*[:= ]/m.test(text) && /^\s*accounts\b/m.test(text) && includesIn(text).length === 0,
    'It is a configuration of nats-server. A design leaves out the system account, and Jetlab finds nothing to take beside it.',
  ],
  [
    ({ text }, first) =>
      !('spring' in first) && /^(?:port|listen|jetstream|leafnodes|cluster|server_name|http_port)\s*[:={ ]/m.test(text),
    SERVER_CONF,
  ],
  [({ text }) => /^\s*<(?:!doctype|html|table|\?xml)/i.test(text), 'It is an HTML or XML page.'],
  [({ text }) => hasTransposed(csvRows(text)), TRANSPOSED],
];

/** Matches the titles of the tables that the `nats` command prints, except the tables that list subjects. */
const PRINTED =
  /^\s*\|?\s*(?:JetStream Summary.*|(?:\w+ )*Report|(?:Server|Cluster|\d+ Accounts) Overview|Streams(?: matching \S+)?|Consumers|Consumer report for .*|(?:Inaccessible|Offline) (?:Streams|Consumers)|Key-Value Buckets|Object Store Buckets|RAFT Meta Group Information|Server Statistics|Top \d+ Connections .*)\s*\|\s*$/m;

/**
 * If the text is a report printed by the `nats` command, explains why it cannot be imported; otherwise returns `null`.
 */
export function printedReport({ text }: ImportSource): string | null {
  // A page or a terminal session can show a report beside what Jetlab imports.
  if (/^#{1,6} .*\n\n|^\s*```|\bnats .*\b(?:add|create)\b/m.test(text)) return null;
  return PRINTED.test(text) || /^(?!.*(?:Subject|Topic))\s*\|\s*Name\s*\|.*\|\s*Messages\s*\|/m.test(text)
    ? 'It is a report of the nats command, which has no configurations. Import what nats stream info NAME --json prints for each stream.'
    : null;
}

/** Refuses Terraform's JSON syntax. It looks like the streams of a project, but has other units and defaults. */
export function terraformAsJson(source: ImportSource): string | null {
  const isTerraform =
    /"jetstream_(?:stream|consumer|kv_bucket)"\s*:/.test(source.text) && 'resource' in fields(source.documents[0]);
  return isTerraform ? 'It is Terraform in JSON syntax. Jetlab reads only the syntax of .tf files.' : null;
}

/** Explains why a text that no importer accepts has nothing to import; `null` if Jetlab does not recognize its kind. */
export function otherKind(source: ImportSource): string | null {
  const first = fields(source.documents[0]);
  const sentence = KINDS.find(([is]) => is(source, first))?.[1] ?? null;
  const unread = sentence === SERVER_CONF ? includesIn(source.text).join(', ') : '';
  return unread === '' ? sentence : `${SERVER_CONF} It includes ${unread}. Import a folder that has both.`;
}

/** Whether a text is Markdown. Its headings alone could be comments, so it must have further markup. */
export function isMarkdown({ text }: ImportSource): boolean {
  return /^#{1,6} /m.test(text) && /^(?:```|\| ?:?--|(?:[-*] )?(?:\*\*|`)\w|\p{Lu}[\p{L} ,]+ `)/mu.test(text);
}

/** Whether a text is a Makefile: it has a target, and below it a command that begins with a tab. */
export function isMakefile({ text, documents }: ImportSource): boolean {
  const hasRule = /^[\w$][\w./$() -]{0,200}:(?!=).*\n(?:#.*\n)*\t[@-]?[\w$./]+[ (]/m.test(text);
  return (
    /^\.PHONY\s*:/m.test(text) ||
    (hasRule && typeof documents[0] !== 'object' && !/^#!|^(?:package|def|class) /m.test(text))
  );
}

/** The explanation for stream.tar.s2, which `nats stream backup` writes. */
const ARCHIVE =
  'It is the archive of a backup. Jetlab reads its consumers if it is whole, has at most 5 MB, and backup.json is beside it.';

/** Why a file is too large to be read. */
export function tooLarge(path: string, max: number): string {
  return path.endsWith('.tar.s2') ? ARCHIVE : `It is larger than ${max / 1e6} MB.`;
}

/** The magic bytes of binary file formats. */
const SIGNATURES: readonly [bytes: readonly number[], sentence: string][] = [
  [[0x25, 0x50, 0x44, 0x46], 'It is a PDF document. Copy its table or list, and paste it.'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'It is a file of an old version of Excel or Word. Save it as xlsx or CSV.'],
  [[0x89, 0x50, 0x4e, 0x47], 'It is a picture.'],
  [[0xff, 0xd8, 0xff], 'It is a picture.'],
  [[0x1f, 0x8b], 'It is a packed file. Unpack it first.'],
  [[0x28, 0xb5, 0x2f, 0xfd], 'It is a packed file. Unpack it first.'],
  [[0xff, 0x06, 0x00, 0x00], ARCHIVE],
  [Array.from('SQLite format', (letter) => letter.charCodeAt(0)), 'It is an SQLite database.'],
];

/** Explains why a file in a known binary format cannot be imported; `null` if the file may be text. */
export function binaryKind(bytes: Uint8Array): string | null {
  return SIGNATURES.find(([signature]) => signature.every((byte, at) => bytes[at] === byte))?.[1] ?? null;
}

/** Whether a file is a zip archive, as every spreadsheet is. A text can begin with the letters PK too. */
export function isZip([first, second, third = 0xff]: Uint8Array): boolean {
  return first === 0x50 && second === 0x4b && third < 0x09;
}
