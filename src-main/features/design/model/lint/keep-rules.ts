import { formatCount } from '#basics/text/count.ts';
import { nanos, nanosFromWire, parseDuration, type Nanos } from '#basics/text/duration.ts';
import { acceptProposal, adviseDesign } from '../advice/advise.ts';
import { formatAge } from '../advice/reasons.ts';
import type { PlannedStream, PlannedSubject } from '../document.ts';
import type { Coverage } from '../match/coverage.ts';
import { changeStream } from './fixes.ts';
import type { Fix, RuleResult } from './violation.ts';

/** A stream may keep messages up to this many times longer than their subject needs before lint reports it. */
const LONGER = 2;

/**
 * Reports subjects whose stream keeps messages for less time than the subject's `keep` field declares, or for much
 * longer. Creates one violation for each combination of stream and `keep` value.
 */
export function checkKeep(
  subjects: readonly PlannedSubject[],
  streams: ReadonlyMap<string, PlannedStream>,
  coverage: Coverage,
): RuleResult[] {
  const timed = subjects.flatMap((planned) => {
    const { subject, keep } = planned;
    if (keep === undefined || keep === 'last' || keep === 'done') return [];
    return coverage.capturesOf(subject).map(({ stream }) => ({ planned, keep, stream }));
  });
  return [...Map.groupBy(timed, ({ stream, keep }) => `${stream} ${keep}`).values()].flatMap((own): RuleResult[] => {
    const { planned, keep, stream } = own[0] as (typeof own)[number];
    const { max_age: age = 0, retention = 'limits' } = streams.get(stream) as PlannedStream;
    if (typeof age !== 'number' || !Number.isInteger(age) || age < 0) return [];
    const [wanted, kept] = [keep === 'forever' ? nanos({}) : parseDuration(keep), nanosFromWire(age)];
    const isShorter = (kept || Infinity) < (wanted || Infinity);
    if (!isShorter && (retention !== 'limits' || (kept || Infinity) <= (wanted || Infinity) * LONGER)) return [];
    const what = own.length === 1 ? planned.subject : `${planned.subject} and ${formatCount(own.length - 1)} more`;
    const setAge: Fix = {
      title: `Keep ${stream} ${wanted === 0 ? '' : 'for '}${formatTime(wanted)}`,
      safe: false,
      change: (design) => changeStream(design, stream, () => ({ max_age: wanted })),
    };
    return [
      {
        rule: 'keep-differs',
        target: { is: 'subject', subject: planned.subject },
        also: [{ is: 'stream', stream }],
        text: `${what} must stay ${formatTime(wanted)}, but ${stream} keeps ${own.length === 1 ? 'it' : 'them'} ${formatTime(kept)}.`,
        // Report only a note if the messages are merely kept too long and all these subjects declare an `order`. Such
        // subjects must share one stream, and so one age limit.
        ...(!isShorter && own.every((item) => item.planned.order !== undefined) ? { severity: 'note' } : {}),
        fixes: [...(isShorter ? [setAge] : []), formStreams('all')],
      },
    ];
  });
}

/** Reports a short `max_age` that is a whole number of hours if its nanoseconds are read as milliseconds. */
export function checkAgeUnits(streams: readonly PlannedStream[]): RuleResult[] {
  return streams.flatMap(({ name, max_age: age, environments = {} }) => [
    ...checkAgeUnit(name, age, null),
    ...Object.entries(environments).flatMap(([environment, own]) => checkAgeUnit(name, own['max_age'], environment)),
  ]);
}

function checkAgeUnit(name: string, age: unknown, environment: string | null): RuleResult[] {
  // A whole number of tenths of a second, such as 9s, was probably written with its unit.
  if (typeof age !== 'number' || age <= 0 || age > 60e9 || age % 3_600_000 !== 0 || age % 1e8 === 0) return [];
  const meant = nanosFromWire(age * 1e6);
  const fix: Fix = {
    title: `Keep ${name} for ${formatAge(meant)}`,
    safe: false,
    change: (design) => changeStream(design, name, () => ({ max_age: meant })),
  };
  const [place, fixes] = environment === null ? ['', [fix]] : [` in ${environment}`, []];
  const text = `${name} keeps a message for ${age / 1e9} s${place}. As milliseconds, its max_age ${age} would be ${formatAge(meant)}.`;
  return [{ rule: 'age-without-unit', target: { is: 'stream', stream: name }, text, fixes }];
}

/** Returns a fix that asks `adviseDesign` to propose streams, and accepts its first proposal. */
export function formStreams(advice: 'all' | 'new'): Fix {
  return {
    title: advice === 'new' ? 'Form streams for them' : 'Form streams by retention',
    safe: false,
    advice,
    change: (design) => {
      const [first] = adviseDesign(design, '', advice).proposals;
      return first === undefined ? { title: 'Change nothing', steps: [] } : acceptProposal(design, first);
    },
  };
}

function formatTime(age: Nanos): string {
  return age === 0 ? 'without end' : formatAge(age);
}
