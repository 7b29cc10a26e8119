import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { PlayPlan } from '../plan.ts';
import type { Ledger } from './ledger.ts';

/** Returns sentences that name the loss-critical subjects, lines and mappings that no message has tested. */
export function findUnplayed(ledger: Ledger, plan: PlayPlan): string[] {
  const records = Map.groupBy(ledger.publications.records, ({ publication }) => publication.name);
  const linesOf = (subject: string) => (records.get(subject) ?? []).flatMap(({ lines }) => [...lines]);
  const isSent = (subject: string) => records.get(subject)?.some(({ sent }) => sent > 0) ?? false;
  const ledgers = [...ledger.lines.values()].filter(({ isRemoved }) => !isRemoved);
  // Collect the subjects that got messages through a mapping or a republishing stream. They count as tested although no
  // publisher sent on them.
  const fed = new Set([
    ...Object.entries(plan.mapsTo).flatMap(([from, to]) => (isSent(from) ? to : [])),
    ...ledgers.flatMap(({ line, sent }) => (sent > 0 && line.subjects.length === 1 ? line.subjects : [])),
  ]);
  const critical = [...new Set(plan.publications.flatMap(({ name, isCritical }) => (isCritical ? name : [])))];
  const silent = critical.filter((name) => !isSent(name) && !fed.has(name));
  const withdrawn = critical.filter((name) => isSent(name) && linesOf(name).length === 0);
  const unreached = ledgers
    .filter(({ line, sent }) => line.isCritical && sent === 0 && !line.subjects.every((name) => silent.includes(name)))
    .filter((tracked) => !tracked.line.subjects.flatMap(linesOf).some((other) => other.sharesReader(tracked)))
    .flatMap(({ line }) => line.readers);
  const sentPatterns = critical.filter(isSent).map(toPattern);
  const unusedMappings = plan.mappings
    .map(({ subject }) => subject)
    .filter(
      (source) => !ledger.usedMappings.has(source) && sentPatterns.some((pattern) => subjectsCollide(pattern, source)),
    );
  const sentence = (text: string, names: string[]) => (names.length === 0 ? [] : `${text}: ${formatFew(names)}.`);
  return [
    sentence('Nothing was sent on these loss-critical subjects', silent),
    sentence('No stream and no reader got these loss-critical subjects', withdrawn),
    sentence('No message was due on a loss-critical line to these readers', [...new Set(unreached)]),
    sentence('No message had the values for these mappings of loss-critical subjects', unusedMappings),
    ledger.untraced === 0 ? [] : `${formatCountOf(ledger.untraced, 'message')} did not come out of a mapping.`,
  ].flat();
}
