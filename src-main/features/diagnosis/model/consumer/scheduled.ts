import { notChecked } from '#basics/check/check-result.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { command } from '../format.ts';
import { scheduleFacts } from '../schedule-facts.ts';
import { tally } from './case.ts';
import type { ConsumerRule } from './rule.ts';

/** Finds stored schedules whose target matches the consumer's filters. */
export const scheduled: ConsumerRule = {
  code: 'consumer.scheduled',
  // The stream has its own rules about schedules.
  concernsStream: () => false,
  replaces: ['consumer.matches-nothing'],
  role: 'aside',
  judge({ stream, schedules = [] }) {
    if (schedules === null) return notChecked('The schedules of the stream', 'they could not all be read');
    if (schedules.length === 0) return null;
    const losses = schedules.flatMap(({ subject, loss }) => (loss ? { label: subject, value: loss.text } : []));
    return {
      severity: schedules.some(({ loss }) => loss !== null && loss.severity !== 'info') ? 'warning' : 'info',
      cause: `${stream} has ${formatCountOf(schedules.length, 'schedule')} with a target that the consumer reads.`,
      evidence: [...scheduleFacts(schedules), ...losses.slice(0, 1)],
      effect: 'A schedule puts a message on its target each time it fires, and none before.',
      ways: [command('List the schedules', 'schedule', 'list', stream)],
    };
  },
};

/** Notes that a stream without a schedule for the consumer may have removed one, which leaves no trace. */
export const scheduleRemoved: ConsumerRule = {
  code: 'consumer.schedule-removed',
  role: 'aside',
  isFor: (context) => context.schedules?.length === 0 && tally(context).gone > 0,
  judge({ stream, flow, of }) {
    if (flow?.config.allow_msg_schedules !== true || (of.retention === 'limits' && !flow.config.max_age)) return null;
    const remover = of.retention === 'limits' ? 'max_age' : `${of.retention} retention`;
    return {
      severity: 'info',
      cause: `${stream} has no schedule with a target that the consumer reads. Its ${remover} can remove one before it fires.`,
      evidence: [],
      effect: 'The publisher gets an ack, and a removed schedule leaves no trace.',
      ways: [command('If a scheduled message is missing, diagnose the stream', 'why', stream)],
    };
  },
};
