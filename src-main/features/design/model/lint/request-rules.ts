import { subjectsCollide } from '#basics/subject/subject.ts';
import { narrowPatterns } from '../advice/stream-patterns.ts';
import { streamSubjects, type Design, type PlannedSubject } from '../document.ts';
import { updateSubjects } from '../edit/items.ts';
import { asWritten, withFlows } from '../flow/with-flows.ts';
import type { Coverage } from '../match/coverage.ts';
import { toPattern } from '../tokens.ts';
import { changeStream } from './fixes.ts';
import type { Fix, RuleResult } from './violation.ts';

/** Checks that the callers of each request get the reply of a service. */
export function checkRequests(design: Design, coverage: Coverage): RuleResult[] {
  return design.subjects
    .filter(({ kind }) => kind === 'request')
    .flatMap((planned): RuleResult[] => {
      const { subject, publishers = [] } = planned;
      const target = { is: 'subject', subject } as const;
      const takers = coverage
        .capturesOf(subject)
        .filter(({ stream }) => design.streams.find(({ name }) => name === stream)?.['no_ack'] !== true);
      if (takers.length > 0) {
        return takers.map(({ stream }) => ({
          rule: 'request-in-stream',
          target,
          also: [{ is: 'stream', stream }],
          text: `${subject} is a request, but ${stream} takes it. Callers get the ack of ${stream} in place of the reply.`,
          fixes: [
            ...leaveOutRequests(design, stream),
            ...(asWritten(planned).kind === 'request' ? [makeCommand(subject)] : []),
          ],
        }));
      }
      if (publishers.length === 0 || mayBeAnswered(design, planned)) return [];
      return [
        {
          rule: 'request-unanswered',
          target,
          text: `No service answers ${subject}, so every request of ${publishers.join(' and ')} fails.`,
        },
      ];
    });
}

/** A mapping or an import from another account can lead a request to a service that the subject does not name. */
function mayBeAnswered(
  { subjects, mappings, accounts = [] }: Design,
  { subject, subscribers = [] }: PlannedSubject,
): boolean {
  if (subscribers.length > 0) return true;
  const elsewhere = [
    ...subjects.flatMap((other) => (other.subscribers?.length ? other.subject : [])),
    ...mappings.map((mapping) => mapping.subject),
    ...accounts.flatMap(({ imports = [] }) =>
      imports.flatMap(({ service, to }) => (service ? (to ?? service.subject) : [])),
    ),
  ];
  return elsewhere.some((pattern) => subjectsCollide(toPattern(pattern), toPattern(subject)));
}

/** The fix that narrows a stream to its other subjects; none if it has no others. */
function leaveOutRequests(linted: Design, name: string): Fix[] {
  const narrowed = (design: Design): string[] => {
    const stream = design.streams.find((candidate) => candidate.name === name);
    const owned = withFlows(design).subjects.map(({ subject, kind }) => ({
      pattern: toPattern(subject),
      group: kind === 'request' ? -1 : 0,
    }));
    return stream === undefined ? [] : narrowPatterns(streamSubjects(stream), owned);
  };
  if (narrowed(linted).length === 0) return [];
  return [
    {
      title: `Narrow ${name}`,
      safe: false,
      change: (design) => changeStream(design, name, () => ({ subjects: narrowed(design) })),
    },
  ];
}

function makeCommand(name: string): Fix {
  const change = (design: Design) =>
    updateSubjects(design, [design.subjects.findIndex(({ subject }) => subject === name)], { kind: 'command' });
  return { title: 'Make it a command without a reply', safe: false, change };
}
