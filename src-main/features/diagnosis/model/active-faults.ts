import { formatFew } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { Finding, Verdict } from './finding.ts';
import { command, wordsOf } from './format.ts';
import { isNote, ranked } from './ranking.ts';
import { withoutUnsureForecast } from './unsure-forecast.ts';

/**
 * Adds the lab's active faults at the top of a verdict's facts, because no counter shows a fault such as a slow link.
 */
export function withFaults(verdict: Verdict, faults: readonly Injection[] = []): Verdict {
  const active = faults
    .filter(({ endedAt }) => endedAt === null)
    .map(({ id, title, startedAt }) => ({
      label: `Active fault ${id}`,
      value: `${title}, for ${formatUptime(Math.max(0, verdict.at - startedAt))}`,
    }));
  const { findings, ...rest } = withoutUnsureForecast(verdict, cuttingOff(faults));
  const all =
    findings.every((finding) => isNote(finding) || finding.role === 'closing') && verdict.outcome === undefined
      ? ranked([...findings, ...faultFinding(faults)])
      : findings;
  return { ...rest, findings: withClearing(all, faults), facts: [...active, ...verdict.facts] };
}

/** Without another cause, an active fault is the likeliest one. */
function faultFinding(faults: readonly Injection[]): Finding[] {
  const active = faults.filter(({ endedAt }) => endedAt === null);
  if (active.length === 0) return [];
  return [
    {
      code: 'lab.fault',
      severity: 'info',
      cause: `${active.length === 1 ? 'A fault of the lab is' : 'Faults of the lab are'} active: ${formatFew(
        active.map(({ title }) => `“${title}”`),
        3,
      )}.`,
      effect: 'A fault can delay, repeat or lose messages without a sign in the counters.',
      evidence: [],
      ways: active.map(({ id, title }) => command(`Clear the fault “${title}”`, 'fault', 'clear', id)),
    },
  ];
}

const HALTS = new Set(['node.kill', 'node.stop', 'node.pause']);
const CUTS_OFF = new Set(['link.cut', 'link.black-hole', 'link.hold', 'split', 'split.hub', 'node.pause']);

/** The titles of the active faults that can keep a connected client from reaching a leader. */
export function cuttingOff(faults: readonly Injection[] = []): string[] {
  return faults
    .filter(({ recipe, endedAt }) => endedAt === null && CUTS_OFF.has(recipe.kind))
    .map(({ title }) => title);
}

/**
 * In findings about servers that cannot reach each other, replaces the remedies that search for the cause with commands
 * that clear the faults that cut the routes.
 */
export function withClearing(findings: readonly Finding[], faults: readonly Injection[] = []): Finding[] {
  const clear = faults
    .filter(cutsRoutes)
    .map(({ id, title }) => command(`Clear the fault “${title}”`, 'fault', 'clear', id));
  const ofOrigin = faults
    .filter((fault) => cutsRoutes(fault) || (fault.endedAt === null && HALTS.has(fault.recipe.kind)))
    .map(({ id, title }) => command(`Clear the fault “${title}”, if it hits the origin`, 'fault', 'clear', id));
  return findings.map((finding) => {
    if (ofOrigin.length > 0 && finding.ways[0]?.seeks === 'origin')
      return { ...finding, ways: [...ofOrigin, ...finding.ways.slice(1)] };
    if (finding.area === 'clients')
      return {
        ...finding,
        ways: [...clear.map((way) => ({ ...way, text: `${way.text}, if it cuts the client off` })), ...finding.ways],
      };
    if (clear.length === 0 || finding.area !== 'servers') return finding;
    const kept = finding.ways.filter((way) => way.seeks !== 'servers' && wordsOf(way)[0] !== 'fault');
    // If a node is down or paused, list the remedy that brings it back first.
    const isHalted = kept.some((way) => ['start', 'resume'].includes(wordsOf(way)[0] ?? ''));
    return { ...finding, ways: isHalted ? [...kept, ...clear] : [...clear, ...kept] };
  });
}

function cutsRoutes({ recipe, endedAt }: Injection): boolean {
  if (endedAt !== null) return false;
  if (recipe.kind === 'link.cut' || recipe.kind === 'link.black-hole' || recipe.kind === 'link.hold')
    return !('client' in recipe.link);
  return recipe.kind === 'split' || recipe.kind === 'split.hub';
}
