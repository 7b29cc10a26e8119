import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import type { StreamProblem } from '#features/config/model/stream/checks/context.ts';
import { checkNoSubjects, checkSubjects } from '#features/config/model/stream/checks/subjects.ts';
import { withStreamDefaults } from '#features/config/model/stream/defaults.ts';
import { streamSubjects, type Design, type PlannedStream } from '../document.ts';
import { updateItem } from '../edit/items.ts';
import { sourceFrom } from './fixes.ts';
import { NAME_REFUSED, partialWildcards } from './names.ts';
import type { Fix, RuleResult, ViolationTarget } from './violation.ts';

/** Checks each stream alone, and compares it with the others. */
export function checkStreams(design: Design): RuleResult[] {
  const reported: RuleResult[] = [];
  const index = new PatternIndex<{ stream: PlannedStream; subject: string }>();
  const consumed = new Set(design.consumers.map((consumer) => consumer.stream));
  for (const stream of design.streams) {
    const target: ViolationTarget = { is: 'stream', stream: stream.name };
    const subjects = streamSubjects(stream);
    reported.push(...byItself(stream));
    const others = new Map<PlannedStream, { theirs: string[]; common: string[] }>();
    for (const subject of subjects) {
      for (const hit of index.colliding(subject)) {
        if (hit.stream === stream) continue;
        const entry = others.get(hit.stream) ?? { theirs: [], common: [] };
        entry.theirs.push(hit.subject);
        entry.common.push(subjectIntersection(subject, hit.subject) ?? subject);
        others.set(hit.stream, entry);
      }
    }
    for (const [other, { theirs, common }] of others) {
      const what = [...new Set(common)];
      const shown = what.slice(0, 3).join(', ') + (what.length > 3 ? ` and ${what.length - 3} more` : '');
      reported.push({
        rule: 'overlap',
        target,
        also: [
          { is: 'stream', stream: other.name },
          ...what.map((subject): ViolationTarget => ({ is: 'branch', path: subject })),
        ],
        text: `${stream.name} and ${other.name} both store ${shown}. The server refuses this (10065).`,
        fixes: [sourceFrom(stream.name, other.name, theirs), sourceFrom(other.name, stream.name, subjects)],
      });
    }
    for (const subject of subjects) index.add(subject, { stream, subject });
    const isInterest = stream['retention'] === 'interest';
    if (isInterest && !consumed.has(stream.name)) {
      const text = `${stream.name} has interest retention but no consumer, so it deletes every message at once.`;
      reported.push({ rule: 'interest-without-consumers', target, text, fixes: [limitsRetention(stream.name)] });
    }
  }
  return reported;
}

const alone = new WeakMap<PlannedStream, readonly RuleResult[]>();

/** Returns the violations of a stream's name and subjects, cached until the stream changes. */
function byItself(stream: PlannedStream): readonly RuleResult[] {
  const known = alone.get(stream);
  if (known !== undefined) return known;
  const reported: RuleResult[] = [];
  const target: ViolationTarget = { is: 'stream', stream: stream.name };
  if (NAME_REFUSED.test(stream.name) || stream.name.length > 255) {
    reported.push({
      rule: 'name-refused',
      target,
      text: `${stream.name}: the name of a stream cannot contain spaces or . * > / \\`,
    });
  }
  const subjects = streamSubjects(stream);
  for (const problem of checkStreamSubjects({ name: stream.name, subjects }, [])) {
    if (problem.severity === 'error')
      reported.push({ rule: 'name-refused', target, text: `${stream.name}: ${problem.text}` });
  }
  reported.push(...partialWildcards(subjects, target, stream.name));
  alone.set(stream, reported);
  return reported;
}

function limitsRetention(stream: string): Fix {
  return {
    title: 'Use limits retention',
    safe: false,
    change: (design) =>
      updateItem(
        design,
        'streams',
        design.streams.findIndex((candidate) => candidate.name === stream),
        { retention: 'limits' },
      ),
  };
}

interface StreamSubjects {
  name: string;
  subjects: readonly string[];
}

/**
 * Returns the problems of a stream's subjects: invalid syntax, reserved subjects, and overlaps within the stream or
 * with other streams.
 */
export function checkStreamSubjects(stream: StreamSubjects, existing: readonly StreamSubjects[]): StreamProblem[] {
  const config = { name: stream.name, subjects: [...stream.subjects] };
  return [...checkNoSubjects(config), ...checkSubjects(config, withStreamDefaults(config), { servers: 1, existing })];
}
