import type { PlannedConsumer, PlannedStream } from '#features/design/model/document.ts';
import { withoutUnstated } from '#features/design/model/edit/without-defaults.ts';
import { Found } from '../../found.ts';
import type { Fields, ImportFormat } from '../../imported-design.ts';
import { reason, remark, type Reason } from '../../remarks/remark.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { readWritten } from '../../values/written-config.ts';

const HEAD = /^\s*Information for (Stream|Consumer) (\S+)(?: > (\S+))?(?: created .*)?$/;
/** Matches the start of another output, such as that about a bucket, or the command before it. */
const OTHER_HEAD = /^\s*(?:Information for |Account Information|(?:\S*[$>%#] )?nats )/;
const SECTION = /^\s*([A-Z][\w ]+):\s*$/;
/** Sections that describe the state of the asset, not its configuration. */
const PRESENT = /^(?:State|Cluster Information|Mirror Information|Source Information)$/;
/** These sections also have the settings of a mirror or a source, beside its `PROGRESS`. */
const OF_COPY = /^(?:Mirror|Source) Information$/;
const PROGRESS = /^(?:Lag|Last Seen|Error)$/;
const ROW = /^\s*([A-Z][\w /-]*?):\s+(\S.*?)\s*$/;
/** Labels whose values the output usually has elsewhere too. */
const REDUNDANT = /^(?:Pull Mode|Name|Durable Name)$/;
/** Fields that are lists or objects, and that the output describes in words. */
const DESCRIBED = new Set(['sources', 'mirror', 'subject_transform', 'republish', 'backoff']);
/** Matches a size that the output has rounded to two or three digits. */
const ROUNDED = /^[\d.,]+ [KMGTP]iB$/;

/** Imports the human-readable output of `nats stream info` and `nats consumer info`, also of several calls in a row. */
export const importPrintedInfo: ImportFormat = (source) => {
  const lines = source.text.split('\n');
  const heads = lines.flatMap((text, at) => (HEAD.test(text) ? [at] : []));
  if (heads.length === 0) return null;
  const found = new Found();
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  const read: number[] = [];
  for (const [i, start] of heads.entries()) {
    const [, is, stream = '', name = ''] = HEAD.exec(lines[start] ?? '') ?? [];
    const kind = is === 'Stream' ? 'stream' : 'consumer';
    const given: Fields = {};
    const left: Reason[] = [];
    let section = '';
    const below = lines.slice(start + 1, heads[i + 1]);
    const end = below.findIndex((text) => OTHER_HEAD.test(text));
    const rows = end < 0 ? below : below.slice(0, end);
    read.push(
      start + 1,
      ...rows.flatMap((text, at) => (/^\s/.test(text) || SECTION.test(text) || ROW.test(text) ? start + at + 2 : [])),
    );
    if (kind === 'consumer' && !rows.some((text) => text.includes('Durable Name:')))
      found.remarks.push(remark('printed-as-durable', start + 1, { name }));
    for (const [at, text] of rows.entries()) {
      section = SECTION.exec(text)?.[1] ?? section;
      if (section === 'Metadata') {
        // Skip the metadata that the server adds, whose keys begin with `_nats`.
        const key = /^\s*(?!_nats)(\S+):\s+\S/.exec(text)?.[1];
        if (key !== undefined) left.push(reason('printed-metadata', { key }));
        continue;
      }
      const [, label = '', value = ''] = ROW.exec(text) ?? [];
      if (PRESENT.test(section)) {
        if (OF_COPY.test(section) && text.trim() !== '' && !SECTION.test(text) && !PROGRESS.test(label))
          left.push(
            label === ''
              ? reason('printed-line', { text: text.trim() })
              : reason('printed-in-section', { label, value, section }),
          );
        continue;
      }
      if (label === '') {
        // A value can go on in lines without a label, as the sources of a stream do.
        if (/^\s+\S/.test(text) && !SECTION.test(text)) left.push(reason('printed-line', { text: text.trim() }));
        continue;
      }
      if (ROUNDED.test(value)) found.remarks.push(remark('printed-rounded', start + at + 2, { label, value }));
      // Old versions of `nats` print storage and retention in one line: `Retention: File - Limits`.
      const [, storage, retention] = /^(File|Memory) - (\w+)$/.exec(value) ?? [];
      const [, startSeq] = /^From Sequence ([\d,]+)$/.exec(value) ?? [];
      if (label === 'Retention' && retention !== undefined) Object.assign(given, { storage, retention });
      else if (/^Acknowledge?ments$/.test(label) && /^(?:true|false)$/.test(value)) given['no_ack'] = value === 'false';
      else if (value === 'New Per Subject') Object.assign(given, { discard: 'new', discard_new_per_subject: true });
      else if (label === 'Deliver Policy' && startSeq)
        Object.assign(given, { deliver_policy: 'by_start_sequence', opt_start_seq: startSeq.replaceAll(',', '') });
      else if (REDUNDANT.test(label) && [name || stream, 'true'].includes(value)) continue;
      else if (REDUNDANT.test(label)) left.push(reason('other-value', { field: label, value }));
      else if (label in given) left.push(reason('printed-twice', { label, value }));
      // A subject can have a comma. The command prints a blank after those between subjects.
      else if (/^(?:Subjects|Filter Subjects?)$/.test(label)) given[label] = value.split(/,(?: +|$)/).filter(Boolean);
      else if (fieldNamed(kind, label) !== null && !DESCRIBED.has(fieldNamed(kind, label) ?? '')) given[label] = value;
      else left.push(reason('other-value', { field: label, value }));
    }
    const { config, problems } = readWritten(kind, given, 'program');
    const own = withoutUnstated(kind, config, []);
    const why = [...left, ...problems];
    if (kind === 'stream') streams.push({ ...own, name: stream });
    else consumers.push({ ...own, stream, durable_name: name });
    const became = kind === 'stream' ? stream : `${stream}/${name}`;
    found.lines.push({ part: '', line: start + 1, found: (lines[start] ?? '').trim(), is: kind, became, why });
  }
  found.addUnnamedLines(source.text, read);
  if (lines.some((text) => PRESENT.test(SECTION.exec(text)?.[1] ?? '')))
    found.remarks.push(remark('printed-state', null));
  return found.withConfigs('Output of the nats command', source.name, streams, consumers);
};
