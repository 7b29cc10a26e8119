import type { Injection } from '#domain/lab/fault.ts';
import { formatUptime } from '#domain/text/elapsed.ts';
import type { Finding, Verdict } from './finding.ts';
import { wordsOf } from './for-login.ts';
import { command } from './format.ts';
import { START_ORIGIN, START_SERVERS } from './replicas.ts';
import { UNREACHED, withoutUnsureForecast } from './unsure-forecast.ts';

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
  return { ...rest, findings: withClearing(findings, faults), facts: [...active, ...verdict.facts] };
}

/** The findings that a client on the other side of a cut would also cause. */
const NO_CLIENT = new Set(['consumer.nobody-pulls', 'consumer.nobody-listens']);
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
    if (ofOrigin.length > 0 && finding.ways[0]?.text === START_ORIGIN)
      return { ...finding, ways: [...ofOrigin, ...finding.ways.slice(1)] };
    if (NO_CLIENT.has(finding.code))
      return {
        ...finding,
        ways: [...clear.map((way) => ({ ...way, text: `${way.text}, if it cuts the client off` })), ...finding.ways],
      };
    if (clear.length === 0 || !UNREACHED.has(finding.code)) return finding;
    const kept = finding.ways.filter((way) => way.text !== START_SERVERS.text && wordsOf(way)[0] !== 'fault');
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
