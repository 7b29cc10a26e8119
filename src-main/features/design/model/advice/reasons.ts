import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatDuration, nanos, nanosFromWire, type Nanos } from '#basics/text/duration.ts';
import type { PlannedStream } from '../document.ts';
import { MANY_SUBJECTS } from './capture.ts';
import { replicasOf, type Disk } from './cost.ts';
import { MAX_PER_SECOND, formatOrder, type Group } from './groups.ts';
import type { RetentionKind } from './needs.ts';

const DAY = nanos({ days: 1 });
const MAX_NAMED = 4;

/** The size in bytes on one node above which a stream is slow to copy to a new node. */
const LARGE_DISK = 2e12;

/** Explains in short sentences why the group's subjects share a stream, and why it has this configuration. */
export function reasonsOf(group: Group & { config: PlannedStream }, disk: Disk): string[] {
  const { needs, domains, retention, replicas, config } = group;
  const maxAge = nanosFromWire(Number(config['max_age'] ?? 0));
  const reasons = [`${formatCountOf(needs.length, 'subject')} of ${listed(domains)}.`];
  const owners = [...new Set(needs.map((need) => need.planned.owner))];
  if (domains.length > 1 && owners.length === 1 && owners[0] !== undefined)
    reasons.push(`${owners[0]} owns all of them.`);
  const orders = [
    ...new Set(needs.flatMap((need) => (need.planned.order === undefined ? [] : [formatOrder(need.planned.order)]))),
  ];
  if (orders.length > 0) reasons.push(`The design declares one order for ${listed(orders)}.`);
  if (retention === 'log') {
    const shorter = needs.filter((need) => need.retention !== 'log' || need.stays !== maxAge).length;
    const time = maxAge === 0 ? 'Messages stay without end' : `Messages stay ${formatAge(maxAge)}`;
    reasons.push(shorter === 0 ? `${time}.` : `${time}, though ${formatCountOf(shorter, 'subject')} could be shorter.`);
  }
  if (retention === 'last') reasons.push('Only the last message of each subject counts.');
  if (retention === 'queue') reasons.push('Each message is a job for one worker, and goes when it is done.');
  if (retention === 'interest') reasons.push('A message goes when all its readers have processed it.');
  if (replicas === 1) reasons.push('The messages may be lost, so one replica is enough.');
  const { rate } = group;
  if (rate > MAX_PER_SECOND)
    reasons.push(
      `One leader writes ${formatCount(rate)} messages/s. Measure it, or split the subjects by a mapping with partition().`,
    );
  const { bytes } = disk;
  if (bytes / replicasOf(config) > LARGE_DISK)
    reasons.push(
      `It needs ${formatBytes(bytes / replicasOf(config))} on each of its nodes. Archive old messages elsewhere, and keep fewer here.`,
    );
  if (config['sources'] !== undefined)
    reasons.push('It copies them from streams that store the whole branch, so that no new subject is missed.');
  const patterns = config.subjects?.length ?? 0;
  if (patterns > MANY_SUBJECTS)
    reasons.push(`It lists ${patterns} subjects, because others are between them. A new subject needs a new line.`);
  return reasons;
}

/** How long a stream keeps messages, in two or three words. */
export function describeRetention(retentionKind: RetentionKind, config: PlannedStream): string {
  if (retentionKind === 'last') return 'last of each subject';
  if (retentionKind === 'queue' || retentionKind === 'interest') return 'until done';
  const age = nanosFromWire(Number(config['max_age'] ?? 0));
  return age === 0 ? 'without end' : formatAge(age);
}

/** Formats an age limit, such as "10 years", "90 days" or "12 h". */
export function formatAge(age: Nanos): string {
  const days = age / DAY;
  if (!Number.isInteger(days)) return formatDuration(age);
  return days % 365 === 0 ? formatCountOf(days / 365, 'year') : formatCountOf(days, 'day');
}

function listed(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMED);
  const rest = names.length - shown.length;
  if (rest > 0) return `${shown.join(', ')} and ${rest} more`;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1) ?? ''}`;
}
