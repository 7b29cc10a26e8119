import { canMatch, storedSubjects } from '#basics/subject/stored-subjects.ts';
import { checkSubject, hasWildcard, isSubset } from '#basics/subject/subject.ts';
import { filtersOf, type CompleteConsumerConfig } from '../defaults.ts';
import type { ConsumerConfig, DeliverPolicy } from '../schema.ts';
import { advised, keep, refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

/** Checks the settings for which messages the consumer delivers, and where it starts. */
export function checkDelivery(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  context: ConsumerCheckContext,
): ConsumerProblem[] {
  return [...checkFilters(config, context), ...checkStart(complete), ...checkPush(complete, context)];
}

function checkFilters(config: ConsumerConfig, context: ConsumerCheckContext): ConsumerProblem[] {
  const { filter_subject: one = '', filter_subjects } = config;
  const many = filter_subjects ?? [];
  if (one !== '' && many.length > 0) {
    return [
      refused('filter_subjects', 10136, 'Use one filter or a list of filters, not both.', [
        { label: `Only ${one}`, patch: { filter_subjects: null } },
        { label: 'Only the list', patch: { filter_subject: '' } },
      ]),
    ];
  }
  const field = many.length > 0 ? 'filter_subjects' : 'filter_subject';
  if (many.includes(''))
    return [
      refused(field, 10139, 'A filter is empty.', [
        { label: 'Leave it out', patch: { filter_subjects: many.filter(Boolean) } },
      ]),
    ];
  const filters = filtersOf(config);
  const bad = filters.find((filter) => checkSubject(filter).some((problem) => problem.rule !== 'nul'));
  if (bad !== undefined) return [refused(field, 10052, `${JSON.stringify(bad)} is not a valid subject.`)];
  for (const [at, filter] of filters.entries()) {
    const other = filters.find((wider, i) => i !== at && isSubset(filter, wider));
    if (other === undefined) continue;
    const text =
      filter === other ? `${filter} is listed twice.` : `${filter} overlaps with ${other}: a message could match both.`;
    const patch = { filter_subjects: filters.filter((_, i) => i !== at) };
    const wide = { filter_subjects: filters.filter((candidate) => candidate !== other || candidate === filter) };
    return [
      refused(field, 10138, text, [
        { label: `Leave out ${filter}`, patch },
        { label: `Leave out ${other}`, patch: wide },
      ]),
    ];
  }
  return filters.flatMap((filter) => adviseFilter(filter, filters, context));
}

function adviseFilter(filter: string, filters: readonly string[], context: ConsumerCheckContext): ConsumerProblem[] {
  const field = filters.length > 1 ? 'filter_subjects' : 'filter_subject';
  const others = filters.filter((candidate) => candidate !== filter);
  const patch = filters.length > 1 ? { filter_subjects: others } : { filter_subject: '' };
  const leave = { label: filters.length > 1 ? `Leave out ${filter}` : 'Take every subject', patch };
  const { name } = context.stream;
  const stored = storedSubjects({ ...context.stream, subjects: ownSubjects(context.stream) }, new Map());
  if (canMatch([filter], stored) === false) {
    const text = `${filter} matches no subject that ${name} stores, so the consumer would never get a message.`;
    return [advised(field, 'filter-never', text, [leave, keep(`Keep ${filter}`)])];
  }
  if (context.matches?.[filter] === 0) {
    const text = `${filter} matches no message in the stream now.`;
    return [advised(field, 'filter-nothing-yet', text, [leave, keep('Wait for new ones')])];
  }
  return [];
}

/**
 * Returns the subjects that a stream captures. A stream without configured subjects captures its own name, unless it
 * has a mirror or sources.
 */
function ownSubjects({ name, subjects, mirror, sources }: ConsumerCheckContext['stream']): string[] {
  if (subjects?.length || mirror || sources?.length) return subjects ?? [];
  return [name];
}

const START_OF: Partial<Record<DeliverPolicy, 'sequence' | 'time'>> = {
  by_start_sequence: 'sequence',
  by_start_time: 'time',
};

function checkStart(config: CompleteConsumerConfig): ConsumerProblem[] {
  const { deliver_policy: policy, opt_start_seq: seq = 0, opt_start_time: time } = config;
  const hasTime = time !== undefined && time !== null;
  const wanted = START_OF[policy];
  const code = 10094;
  if (wanted === 'sequence' && seq === 0)
    return [
      refused('opt_start_seq', code, 'Enter the first sequence.', [
        { label: 'From the first', patch: { opt_start_seq: 1 } },
        { label: 'Begin with all', patch: { deliver_policy: 'all' } },
      ]),
    ];
  if (wanted === 'time' && !hasTime)
    return [
      refused('opt_start_time', code, 'Enter the start time.', [
        { label: 'Begin with all', patch: { deliver_policy: 'all' } },
      ]),
    ];
  if (wanted !== 'sequence' && seq > 0) {
    return [
      refused('opt_start_seq', code, `A start sequence works only with by_start_sequence, not with ${policy}.`, [
        { label: 'Leave it out', patch: { opt_start_seq: 0 } },
        { label: `Begin with ${seq}`, patch: { deliver_policy: 'by_start_sequence', opt_start_time: null } },
      ]),
    ];
  }
  if (wanted !== 'time' && hasTime) {
    return [
      refused('opt_start_time', code, `A start time works only with by_start_time, not with ${policy}.`, [
        { label: 'Leave it out', patch: { opt_start_time: null } },
        { label: 'Begin with that time', patch: { deliver_policy: 'by_start_time', opt_start_seq: 0 } },
      ]),
    ];
  }
  if (policy === 'last_per_subject' && filtersOf(config).length === 0) {
    return [
      refused('filter_subject', code, 'last_per_subject needs a filter. Use > for all subjects.', [
        { label: 'Take >', patch: { filter_subject: '>' } },
        { label: 'Begin with all', patch: { deliver_policy: 'all' } },
      ]),
    ];
  }
  return [];
}

function checkPush(config: CompleteConsumerConfig, context: ConsumerCheckContext): ConsumerProblem[] {
  const { deliver_subject: to = '', deliver_group: group = '' } = config;
  if (to === '') {
    if (group === '') return [];
    const text = 'Only push consumers have a queue group. Clients of a pull consumer always share the messages.';
    return [
      advised('deliver_group', 'group-of-pull', text, [
        { label: 'Leave it out', patch: { deliver_group: '' } },
        keep('Keep it'),
      ]),
    ];
  }
  const field = 'deliver_subject' as const;
  if (hasWildcard(to)) return [refused(field, 10079, 'Write a deliver subject without * or >.')];
  if (checkSubject(to).some((problem) => problem.rule !== 'nul'))
    return [refused(field, 10112, `${JSON.stringify(to)} is not a valid subject.`)];
  const own = (context.stream.subjects?.length ?? 0) > 0 ? (context.stream.subjects ?? []) : [context.stream.name];
  if (own.some((subject) => isSubset(to, subject)))
    return [
      refused(
        field,
        10081,
        `${context.stream.name} has the subject ${to} itself, so it would store the delivered messages again.`,
      ),
    ];
  const other = context.streams?.find(
    (stream) => stream.name !== context.stream.name && stream.subjects.some((subject) => isSubset(to, subject)),
  );
  if (other !== undefined) {
    const free = `deliver.${context.stream.name.toLowerCase()}`;
    const text = `${other.name} has the subject ${to}, so it would store the delivered messages.`;
    return [
      advised(field, 'push-into-stream', text, [
        { label: `Push to ${free}`, patch: { deliver_subject: free } },
        keep('Store it there'),
      ]),
    ];
  }
  return [];
}
