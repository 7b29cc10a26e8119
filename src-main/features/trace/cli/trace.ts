import { InvalidArgumentError, Option, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import { traceLines } from '#broker/observe/trace/model/trace-text.ts';
import type { ListedTrace, Trace, TraceStart } from '#broker/observe/trace/model/trace.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { withLab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { otlpOf } from '../model/otlp.ts';
import { pictureOf } from '../model/picture.ts';
import { searchTraces } from './read-traces.ts';

const [LISTED, FOUND, MAX_LIMIT] = [20, 3, 100];
const wholeNumber = integer(1, Number.MAX_SAFE_INTEGER);

const OTLP = {
  name: 'a trace that Jetlab saved as OTLP',
  own: /^\{\s*"resourceSpans":\s*\[(?:\]|[^]*"scope":\s*\{\s*"name":\s*"jetlab")/,
};
const PICTURE = {
  name: 'a picture of a trace',
  own: /^<svg [^>]* font-family="Inter, system-ui, 'Segoe UI', Helvetica, Arial, sans-serif" font-size="12">\n/,
};

interface TraceOptions {
  search?: string;
  call?: number;
  saved?: number;
  limit?: number;
  otlp?: string;
  svg?: string;
}

export function traceCommand(command: Command, cli: () => Cli): void {
  command
    .option('--search <text>', 'the traces with this id or text in a subject, a header or a payload', textOf)
    .addOption(
      new Option('--call <id>', 'the trace of a call, by its id in `jetlab calls`')
        .argParser(wholeNumber)
        .conflicts('search'),
    )
    .addOption(
      new Option('--saved <number>', 'in a lab that was opened from a case: one of its traces')
        .argParser(wholeNumber)
        .conflicts(['search', 'call']),
    )
    .option(
      '-n, --limit <count>',
      `how many traces (default: ${LISTED} in the list, ${FOUND} of a search)`,
      integer(1, MAX_LIMIT),
    )
    .option('--otlp <file>', 'also save it as OTLP JSON')
    .option('--svg <file>', 'also save it as a picture; of a search, the newest')
    .action((stream: string | undefined, sequence: string | undefined, options: TraceOptions) => {
      const { search, limit, otlp, svg } = options;
      const start = startOf(stream, sequence, options);
      if (start === null && search === undefined && (otlp ?? svg) !== undefined)
        command.error('error: name the message to save, with a stream and a sequence, --search or --call');
      const [otlpFile, svgFile] = [OutputFile.optional(otlp, OTLP), OutputFile.optional(svg, PICTURE)];
      const save = (traces: readonly Trace[]): void => {
        otlpFile?.write(otlpOf(traces));
        svgFile?.write(pictureOf(traces.at(-1) as Trace));
      };
      return withLab(cli(), async ({ host }) => {
        const { out } = cli();
        cli().interrupt.endWithReader();
        if (start !== null) {
          const trace = await host.call('traces.read', start);
          save([trace]);
          out.answer(trace, (style) => linesOf(trace, style));
        } else if (search === undefined) {
          const all = await host.call('traces.list', {});
          const traces = all.traces.slice(0, limit ?? LISTED);
          out.answer({ traces, hasMore: all.hasMore || traces.length < all.traces.length }, (style) =>
            listLines(traces, style),
          );
        } else {
          const found = await searchTraces(host, search, limit ?? FOUND);
          save(found.traces);
          out.answer(found, (style) => [
            ...found.traces.flatMap((trace, at) => [...(at > 0 ? [''] : []), ...linesOf(trace, style)]),
            ...(found.more > 0
              ? [
                  '',
                  style.faint(`The text is also in ${formatCountOf(found.more, 'older trace')}. --limit shows more.`),
                ]
              : []),
          ]);
        }
      });
    });
}

function startOf(
  stream: string | undefined,
  sequence: string | undefined,
  { call, saved, search }: TraceOptions,
): TraceStart | null {
  if (stream === undefined) return call === undefined ? (saved === undefined ? null : { saved }) : { call };
  const refusal = (issue: string) => commandError('bad-input', { name: 'trace', issues: [issue] });
  if ((call ?? saved ?? search) !== undefined) throw refusal('give only one of a stream, --search and --call');
  const [, name = '', number] = /^([^\s#]+) *[ #]+([1-9]\d{0,14})$/.exec(`${stream} ${sequence ?? ''}`.trim()) ?? [];
  if (number === undefined)
    throw refusal('write a stream and a sequence, such as ORDERS 3, or search for an id with --search');
  return { stream: name, sequence: Number(number) };
}

function linesOf(trace: Trace, style: Style): string[] {
  const [sentence = '', ...rest] = traceLines(trace);
  return [style.strong(sentence), ...rest];
}

function listLines(traces: readonly ListedTrace[], style: Style): string[] {
  if (traces.length === 0)
    return ['No program has sent or received a message. `jetlab connect` shows how to connect one.'];
  const columns = [
    { title: 'Call', align: 'right' as const },
    { title: 'Began' },
    { title: 'Message' },
    { title: 'Took', align: 'right' as const },
    { title: 'What happened' },
  ];
  const rows = traces.map(({ start, at, title, totalMs, isOpen, isSlow, level, sentence }) => {
    const paint = level === 'error' ? style.bad : level === 'warning' || isSlow ? style.late : String;
    const took = `${formatLength(totalMs)}${isOpen ? '+' : ''}`;
    return [
      'call' in start ? String(start.call) : 'saved' in start ? `--saved ${start.saved}` : '',
      formatClockMs(at),
      title,
      took,
      paint(sentence),
    ];
  });
  return [
    ...table(columns, rows),
    style.faint('Failed and slow ones are first. `jetlab trace STREAM SEQ` or --call shows one.'),
  ];
}

function textOf(text: string): string {
  if (text.trim() === '' || text.length > 200) throw new InvalidArgumentError('Give a text of 1 to 200 characters.');
  return text;
}
