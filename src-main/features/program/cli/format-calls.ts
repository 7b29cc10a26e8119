import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatClock, formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import type { CallFilter } from '#broker/observe/call/model/call-log.ts';
import {
  KEPT_BYTES,
  noteSeparatorOf,
  type Call,
  type CallDetail,
  type CallFrame,
} from '#broker/observe/call/model/call.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { describeLacks } from '../model/log-reach.ts';
import type { CallsAnswer } from './read-calls.ts';

const COLUMNS = [
  { title: 'Id', align: 'right' as const },
  ...['Time', 'Program', 'Operation', 'Subject or target'].map((title) => ({ title })),
  { title: 'Took', align: 'right' as const },
  { title: 'Result' },
];
/** The widths of the columns while following, when the rows to come are not known. */
const WIDTHS = [6, 12, 14, 15, 40, 7];
const MAX_TARGET = 60;

/** The mistakes first, then the calls, then what the list lacks. */
export function listLines(
  { since, programs, mistakes, total, calls }: CallsAnswer,
  filter: CallFilter,
  style: Style,
): string[] {
  // A search is a question about something else than the mistakes.
  const named = (filter.subject ?? filter.search) === undefined ? mistakes : [];
  const lacks = programs.flatMap(describeLacks).map(style.late);
  const what = filter.errors ? 'error or warning' : 'call';
  const none =
    programs.length === 0
      ? 'No program has connected. `jetlab connect` shows how to connect one.'
      : `No ${what} ${Object.keys(filter).every((key) => key === 'errors') ? 'is there' : 'matches'}. The log began at ${formatClock(since)}.`;
  const more = `The newest ${formatCount(calls.length)} of ${formatCountOf(total, 'call')}. --limit shows more, --id one with its frames.`;
  return [
    ...named.flatMap(({ text, advice }) => [style.late(text), `  ${advice}`]),
    ...(named.length > 0 ? [''] : []),
    ...(total === 0
      ? [none]
      : calls.length === 0
        ? []
        : table(
            COLUMNS,
            calls.map((call) => cellsOf(call, style)),
          )),
    ...(total > calls.length ? [style.faint(more)] : []),
    ...lacks,
  ];
}

export function callLine(call: Call, style: Style): string {
  const plain = cellsOf(call, null);
  const padded = cellsOf(call, style).map((cell, at) => {
    const space = ' '.repeat(Math.max(0, (WIDTHS[at] ?? 0) - (plain[at]?.length ?? 0)));
    return COLUMNS[at] && 'align' in COLUMNS[at] ? space + cell : cell + space;
  });
  return padded.join('  ');
}

export function detailLines({ call, frames, moreFrames }: CallDetail, now: string | null, style: Style): string[] {
  const { at, program, node, operation, target, targetNote, durationMs } = call;
  const took = durationMs === null ? '' : `, after ${formatLength(durationMs)}`;
  return [
    `${style.strong(`${program} ${operation} ${target}`)} ${targetNote}`.trimEnd(),
    `${resultOf(call, style)}${took}`,
    ...(now === null ? [] : [now]),
    style.faint(`${formatClockMs(at)} on ${node}`),
    ...frames.flatMap((frame) => ['', ...frameLines(frame, style)]),
    ...(moreFrames > 0 ? ['', style.faint(`and ${formatCountOf(moreFrames, 'more frame')}`)] : []),
  ];
}

function frameLines({ at, from, line, headers, payload, size }: CallFrame, style: Style): string[] {
  const bytes = Buffer.from(payload ?? '', 'base64');
  const text = bytes.toString();
  // A cut can fall inside the last character.
  const isText = !text.slice(0, -1).includes('\uFFFD');
  const body = [headers.trim(), isText ? text : bytes.toString('hex')]
    .filter(Boolean)
    .flatMap((part) => part.split(/\r?\n/));
  const cut = size > KEPT_BYTES ? `The first ${formatBytes(KEPT_BYTES)} of ${formatBytes(size)}.` : null;
  const note = payload === null && size > 0 ? 'The payload can hold credentials, and is not kept.' : cut;
  return [
    `${style.faint(formatClockMs(at))} ${from === 'program' ? '→' : '←'} ${line}`,
    ...body.map((each) => `  ${each}`),
    ...(note === null ? [] : [`  ${style.faint(note)}`]),
  ];
}

function cellsOf(call: Call, style: Style | null): string[] {
  const { id, at, program, operation, target, targetNote, durationMs } = call;
  const faint = (text: string) => style?.faint(text) ?? text;
  const short =
    target.length > MAX_TARGET ? `${target.slice(0, MAX_TARGET / 2)}…${target.slice(1 - MAX_TARGET / 2)}` : target;
  return [
    faint(String(id)),
    formatClockMs(at),
    program,
    operation,
    [short, targetNote && faint(targetNote)].filter(Boolean).join(' '),
    formatLength(durationMs),
    style === null ? '' : resultOf(call, style),
  ];
}

function resultOf(call: Call, style: Style): string {
  const { level, result, resultNote } = call;
  const paint = level === 'error' ? style.bad : level === 'warning' ? style.late : (text: string) => text;
  return paint(result) + noteSeparatorOf(call) + resultNote;
}
