import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { lasting } from '#renderer/ui/times.ts';
import { bandwidthScale, delayScale } from './fault-scales.ts';
import { byWhom } from './format.ts';
import { directionNames, type LinkTarget, type Direction } from './link-target.ts';
import { readLink, stops, type LinkFaults, type DirectionFaults } from './read-link.ts';

/** How the topology view draws a link that has at least one fault. */
export interface LinkMark {
  /** `cut`: no data passes in at least one direction. `wave`: data passes later or slower. */
  shape: 'cut' | 'wave';
  /**
   * The label on the line, such as "Cut by you, 36 s" or "+120 ms". For lack of space, it says who set the fault only
   * if that was the user.
   */
  label: string;
  /** A sentence that describes the link's faults, for assistive technology and the inspector. */
  sentence: string;
  faults: LinkFaults;
}

export function markLink(injections: readonly Injection[], target: LinkTarget, now: number): LinkMark | null {
  const faults = readLink(injections, target);
  if (faults.all.length === 0) return null;
  const { forward, backward } = faults;
  const stop = forward.stop ?? backward.stop;
  if (stop) return { shape: 'cut', ...describeStop(stop, target, faults, now), faults };
  const label = shapeLabel(faults, target);
  return {
    shape: 'wave',
    label,
    sentence: `A fault changes the data on this link: ${sentenceOf(faults, target)}.`,
    faults,
  };
}

function describeStop(
  stop: Injection,
  target: LinkTarget,
  { forward, backward }: LinkFaults,
  now: number,
): { label: string; sentence: string } {
  const by = byWhom(stop.by);
  const since = lasting(now - stop.startedAt);
  const how = stops(stop);
  const byYou = stop.by === 'app' ? ` ${by}` : '';
  const isOneWay = forward.stop === null || backward.stop === null;
  if (how === 'cut')
    return { label: `Cut${byYou}, ${since}`, sentence: `Cut ${by}, for ${since} now: connections are reset.` };
  if (!isOneWay)
    return {
      label: `Black hole${byYou}, ${since}`,
      sentence: `Black hole set ${by}, for ${since} now: connections stay open, but no data passes.`,
    };
  const direction = directionNames(target)[forward.stop ? 'forward' : 'backward'];
  return { label: `${direction} held, ${since}`, sentence: `${direction}: data held back ${by}, for ${since} now.` };
}

/**
 * Returns the label of a delayed or throttled link: "+120 ms, 64 kB/s". It names a direction only if the two directions
 * differ: "n2 → n3 +120 ms".
 */
function shapeLabel(faults: LinkFaults, target: LinkTarget): string {
  const names = directionNames(target);
  const [there, back] = [allFigures(faults.forward).join(', '), allFigures(faults.backward).join(', ')];
  if (there === back) return there || (formatSlowClose(faults) ?? 'Changed');
  if (there !== '' && back !== '') return `${there} · ${back}`;
  return there === '' ? `${names.backward} ${back}` : `${names.forward} ${there}`;
}

function sentenceOf(faults: LinkFaults, target: LinkTarget): string {
  const names = directionNames(target);
  const reported = (['forward', 'backward'] as const).flatMap((direction: Direction) => {
    const figures = allFigures(faults[direction]);
    return figures.length > 0 ? [`${names[direction]} ${figures.join(', ')}`] : [];
  });
  const close = formatSlowClose(faults);
  return [...reported, ...(close ? [close] : [])].join('; ');
}

function allFigures({ latency, bytesPerSecond, slice }: DirectionFaults): string[] {
  return [
    ...(latency ? [`${delayScale.format(latency.ms)}${latency.jitterMs > 0 ? ` ±${latency.jitterMs}` : ''}`] : []),
    ...(bytesPerSecond === null ? [] : [bandwidthScale.format(bytesPerSecond)]),
    ...(slice ? [`${slice.maxBytes} B every ${slice.delayMs} ms`] : []),
  ];
}

function formatSlowClose({ slowCloseMs }: LinkFaults): string | null {
  return slowCloseMs === null ? null : `closes ${slowCloseMs} ms late`;
}
