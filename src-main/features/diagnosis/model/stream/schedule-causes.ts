import { notChecked } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { ScheduleLoss } from '#features/message/model/pending-schedule.ts';
import { scheduleRisks } from '#features/stream/model/schedule-risks.ts';
import { filters } from '../consumer/case.ts';
import { advice, command } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { StreamCase } from './stream-case.ts';

const MAX_SHOWN = 10;
const EXEMPT = 'The TTL never exempts a schedule, but only until a server restarts.';

const hasSchedules = ({ stream }: StreamCase): boolean => stream.config.allow_msg_schedules === true;

/** The diagnosis rules that explain why a stream's schedules do not fire. */
export const SCHEDULE_RULES: readonly Rule<StreamCase>[] = [
  lossRule('expires'),
  lossRule('acked'),
  lossRule('overwritten'),
  {
    // This rule warns of settings that can make the stream remove a schedule. It cannot look for the removal itself,
    // because a removed schedule leaves no trace.
    code: 'stream.schedule-risk',
    isFor: hasSchedules,
    judge({ stream: { config }, consumers, schedules }) {
      const { name, subjects, retention = 'limits', max_age: maxAge = 0 } = config;
      const reported = new Set(schedules.schedules.map(({ loss }) => loss?.cause));
      const risks = scheduleRisks(
        { name, subjects: subjects ?? [], retention, maxAge },
        consumers.map((facts) => ({ name: facts.consumer, filters: filters(facts) })),
      );
      if (risks.length === 0) return null;
      return {
        severity: risks.some(({ cause }) => cause === 'acked' && !reported.has(cause)) ? 'warning' : 'info',
        cause: risks
          .map(({ cause, text }) => (cause === 'expires' && config.allow_msg_ttl ? `${text} ${EXEMPT}` : text))
          .join(' '),
        evidence: [
          {
            label: 'Stored schedules',
            value: schedules.unread > 0 ? 'not all were read' : String(schedules.schedules.length),
          },
        ],
        effect: 'The publisher gets an ack, and a removed schedule leaves no trace.',
        ways: [advice('Ask about one schedule: jetlab why publish SUBJECT, with its headers as -H')],
      };
    },
  },
  {
    code: 'stream.schedules-unread',
    isFor: hasSchedules,
    judge({ stream: { config }, schedules: { unread, problem } }) {
      if (unread === 0) return null;
      if (problem !== undefined) return notChecked('Its schedules', `the reading ended with “${problem}”`);
      return {
        severity: 'info',
        cause: `Jetlab has not looked for schedules on ${formatCountOf(unread, 'subject')} of ${config.name}.`,
        evidence: [],
        effect: 'Whether the schedules there will fire is unknown.',
        ways: [command('List a part of them, with --subject', 'schedule', 'list', config.name)],
      };
    },
  },
];

function lossRule(cause: ScheduleLoss['cause']): Rule<StreamCase> {
  const lost = ({ schedules }: StreamCase) =>
    schedules.schedules.flatMap(({ subject, loss }) => (loss?.cause === cause ? [{ subject, ...loss }] : []));
  return {
    code: `stream.schedule-${cause}`,
    // Skip the rule if no schedule with this problem was found but some subjects were not read, because the problem
    // cannot be ruled out then.
    isFor: (facts) => hasSchedules(facts) && (facts.schedules.unread === 0 || lost(facts).length > 0),
    judge(facts) {
      const all = lost(facts);
      const worst = ['critical', 'warning', 'info'].flatMap((wanted) =>
        all.filter(({ severity }) => severity === wanted),
      );
      const [first] = worst;
      if (first === undefined) return null;
      const { name } = facts.stream.config;
      return {
        severity: first.severity,
        cause: `${name} has a schedule on ${first.subject}. ${first.text}`,
        evidence: worst.slice(1, MAX_SHOWN).map(({ subject, text }) => ({ label: subject, value: text })),
        effect: `Nobody gets an error when the messages of ${formatFew(worst.map(({ subject }) => subject))} do not come.`,
        ways: [advice(first.remedy), command('List the schedules', 'schedule', 'list', name)],
      };
    },
  };
}
