import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import type { ImportFormat, PartialImport } from '../imported-design.ts';
import { mergeImport } from '../merge/merge-import.ts';
import { allLines } from '../remarks/all-lines.ts';
import { takenTags } from '../remarks/open-variables.ts';
import { moved, remark, type Place, type Remark } from '../remarks/remark.ts';
import { withoutTwins } from '../remarks/twins.ts';
import { yamlSlips } from '../remarks/yaml-slips.ts';
import { repeatedJsonKeys } from '../source/repeated-keys.ts';
import { ImportSource } from '../source/source.ts';
import { importStreamsOfBlock } from './design/project-streams.ts';
import { importConfigs } from './json-config/configs.ts';
import { importKafka } from './kafka/kafka.ts';
import { importMosquitto } from './mosquitto/mosquitto.ts';
import { importNack } from './nack/nack.ts';
import { importPrintedInfo } from './printed-info/printed-info.ts';
import { importRabbitMq } from './rabbitmq/rabbitmq.ts';
import { importServerConf } from './server-conf/server-conf.ts';
import { importTerraform } from './terraform/terraform.ts';

/** The importers of the configurations that a page or a script can hold. */
const FORMATS: readonly ImportFormat[] = [
  importNack,
  importKafka,
  importRabbitMq,
  importConfigs,
  importStreamsOfBlock,
  importTerraform,
  importServerConf,
  importMosquitto,
  importPrintedInfo,
];

/** They are tried only on a text that has one of these words, because a page can have thousands of code blocks. */
const CONFIGURES =
  /apiVersion|subjects|durable|"stream_name"|"num_replicas"|"storage": *"(?:file|memory)"|"mirror": *\{|^\s*streams:|"bindings"|^projects:|resource "|accounts|authorization|mappings|Information for|^(?:topic|pattern) (?:read|write|deny)/im;

/** Imports the configuration in a code block or a here-document, with the lines of the file around it; `null` if it has none. */
export function importEmbedded(text: string, firstLine: number, name: string): PartialImport | null {
  if (!CONFIGURES.test(text)) return null;
  const source = new ImportSource(text, name);
  for (const format of FORMATS) {
    const read = format(source);
    if (read === null) continue;
    // A text without items still has the reasons for which they were left out.
    if (!('design' in read) || !(hasItems(read.design) || read.lines?.some(({ is }) => is === 'left out'))) return null;
    const inFile = ({ part, line }: Place): Place => ({ part, line: line === null ? null : line + firstLine - 1 });
    const remarks = [
      ...(read.remarks ?? []),
      ...repeatedJsonKeys(source),
      ...takenTags(read.design, source),
      ...yamlSlips(read.design, source),
    ];
    return {
      ...read,
      lines: allLines(read.design, read.lines ?? [], source).map((entry) => ({ ...entry, ...inFile(entry) })),
      remarks: remarks.map((one) =>
        one.code === 'unread-lines' ? remark('partly-read', firstLine) : moved(one, inFile),
      ),
    };
  }
  return null;
}

/**
 * Joins the parts of a page or a script. A later part replaces no value of an earlier one.
 *
 * @param holder what the account calls an earlier part
 */
export function joinParts(
  parts: readonly PartialImport[],
  name: string,
  holder: string,
): PartialImport & { remarks: Remark[] } {
  let design = emptyDesign(name);
  const conflicts = parts.flatMap((part) => {
    const { design: own, twins } = withoutTwins(part.design, part.lines ?? []);
    const merge = mergeImport(design, { ...part, design: own }, holder);
    design = applyChange(design, merge).design;
    return [...twins, ...merge.remarks];
  });
  const columns = parts.flatMap((part) => part.columns ?? []);
  return {
    kind: [...new Set(parts.filter(({ lines }) => lines?.length).map(({ kind }) => kind))].join(', '),
    design,
    remarks: [...parts.flatMap((part) => part.remarks ?? []), ...conflicts],
    lines: parts.flatMap((part) => part.lines ?? []),
    ...(columns.length > 0 && { columns }),
  };
}

/** Whether a design has a subject, a stream, a consumer, a mapping or a role. */
export function hasItems({ subjects, streams, consumers, mappings, roles }: Design): boolean {
  return subjects.length + streams.length + consumers.length + mappings.length + roles.length > 0;
}
