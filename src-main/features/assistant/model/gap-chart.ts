import { formatLength } from '#basics/text/elapsed.ts';
import { svgText } from '#basics/text/svg-text.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';

type Run = Pick<Exclude<LoadStatus, { at: 'idle' }>, 'history' | 'gaps'>;

const [WIDTH, HEIGHT] = [960, 320];
const [LEFT, RIGHT, TOP, BOTTOM] = [56, WIDTH - 24, 96, HEIGHT - 40];
const COLOURS = { text: '#13191a', quiet: '#5d686b', line: '#838d8c', acks: '#1a7040', gap: '#98140f' };

/**
 * Draws acks per second over time as an SVG chart, and marks each period without acks and the labelled moments of a
 * fault. It uses the same colours as the chart of an election.
 */
export function gapChart(
  { history, gaps }: Run,
  title: string,
  marks: readonly { at: number; label: string }[],
): string {
  const [from, to] = [history[0]?.at ?? 0, history.at(-1)?.at ?? 1];
  const max = Math.max(1, ...history.map(({ ackedPerSecond }) => ackedPerSecond));
  const x = (at: number) =>
    Math.round(LEFT + (RIGHT - LEFT) * Math.min(1, Math.max(0, (at - from) / (to - from || 1))));
  const y = (rate: number) => Math.round(BOTTOM - ((BOTTOM - TOP) * rate) / max);
  const text = (left: number, top: number, words: string, colour: string, anchor = 'start', size = 13) =>
    `<text x="${left}" y="${top}" font-size="${size}" fill="${colour}" text-anchor="${anchor}">${svgText(words)}</text>`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" font-family="Inter, Segoe UI, Helvetica, Arial, sans-serif">`,
    `<title>${svgText(title)}</title><rect width="${WIDTH}" height="${HEIGHT}" fill="#ffffff"/>`,
    text(LEFT, 34, title, COLOURS.text, 'start', 20),
    text(LEFT, 56, 'Acks per second', COLOURS.quiet),
    ...gaps.flatMap(({ startedAt, endedAt, lengthMs }) => {
      const [left, right] = [x(startedAt), x(endedAt ?? to)];
      const band = `<rect x="${left}" y="${TOP}" width="${right - left}" height="${BOTTOM - TOP}" fill="${COLOURS.gap}" opacity="0.12"/>`;
      const label = text((left + right) / 2, TOP + 24, `no ack for ${formatLength(lengthMs)}`, COLOURS.gap, 'middle');
      return right - left > 120 ? [band, label] : [band];
    }),
    ...marks
      .filter(({ at }) => at >= from)
      .flatMap(({ at, label }) => [
        `<path d="M${x(at)} ${TOP - 8}V${BOTTOM}" stroke="${COLOURS.line}" stroke-dasharray="3 3"/>`,
        text(x(at), TOP - 14, label, COLOURS.text, 'middle'),
      ]),
    `<path d="M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}" fill="none" stroke="${COLOURS.line}"/>`,
    `<polyline points="${history.map(({ at, ackedPerSecond }) => `${x(at)},${y(ackedPerSecond)}`).join(' ')}" fill="none" stroke="${COLOURS.acks}" stroke-width="2"/>`,
    text(LEFT - 8, TOP + 4, String(Math.round(max)), COLOURS.quiet, 'end'),
    text(LEFT - 8, BOTTOM + 4, '0', COLOURS.quiet, 'end'),
    text(RIGHT, BOTTOM + 22, formatLength(to - from), COLOURS.quiet, 'end'),
    '</svg>',
  ].join('\n');
}
