import { formatBytes } from '#basics/text/bytes.ts';
import { formatClock, formatUptime } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { Recording } from '../model/recording.ts';

const ORIGINS: Record<Recording['origin'], string> = { live: 'here', imported: 'file', experiment: 'report' };

const COLUMNS = [
  { title: 'ID' },
  { title: 'FROM' },
  { title: 'BEGAN' },
  { title: 'LENGTH', align: 'right' },
  { title: 'SIZE', align: 'right' },
  { title: 'MARKS', align: 'right' },
  { title: '' },
  { title: 'NAME' },
] as const;

export function recordingTable(list: readonly Recording[], style: Style): string[] {
  if (list.length === 0)
    return ['No recordings. Jetlab records the cluster whenever it runs. Start it with `jetlab up`.'];
  const rows = list.map((item) => [
    item.id,
    item.state === 'recording' ? style.strong('being recorded') : ORIGINS[item.origin],
    `${dayOf(item.from)} ${formatClock(item.from)}`,
    formatUptime(item.to - item.from),
    formatBytes(item.bytes),
    `${item.marks.length}`,
    item.kept ? 'kept' : '',
    item.name,
  ]);
  return table(COLUMNS, rows);
}

type Reported = Pick<Recording, 'name' | 'from' | 'to' | 'bytes' | 'marks' | 'dropped'> & { id?: string };

export function recordingLines(recording: Reported, style: Style): string[] {
  return [
    style.strong(recording.name),
    `From ${dayOf(recording.from)} ${formatClock(recording.from)}, ${formatUptime(recording.to - recording.from)}, ${formatBytes(recording.bytes)}.`,
    ...(recording.dropped
      ? [`Jetlab deleted the part before ${formatClock(recording.dropped.before)} to save space.`]
      : []),
    ...recording.marks.map((mark) => `  ${formatClock(mark.at)}  ${mark.name}`),
    ...(recording.id === undefined
      ? []
      : [style.faint(`Open the window with \`jetlab open\` and choose Recordings. Its id: ${recording.id}`)]),
  ];
}

function dayOf(at: number): string {
  const day = new Date(at);
  return [day.getFullYear(), day.getMonth() + 1, day.getDate()].map((part) => String(part).padStart(2, '0')).join('-');
}
