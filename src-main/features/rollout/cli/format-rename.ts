import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { PHASE_LABELS, repeatedText } from '../model/rename/format.ts';
import type { NameUsers, Rehearsal, RenamePlan } from '../model/rename/rename.ts';
import type { Renaming } from '../model/rename/renaming.ts';

/** The output of `jetlab design rename`: the phases, and the clients that still need the old name. */
export function renameLines(
  renaming: Renaming,
  plan: RenamePlan,
  { users, knowsPublishers, knowsSubscribers }: NameUsers,
  style: Style,
): string[] {
  const words = { done: style.good('done'), next: style.strong('next'), later: style.faint('later') };
  const phases = plan.phases.flatMap(({ phase, state, steps }) => [
    `${words[state]} ${PHASE_LABELS[phase].title}`,
    ...(state === 'done' ? [] : [`    ${PHASE_LABELS[phase].about(renaming)}`]),
    ...steps.map(({ title }) => `    - ${title}`),
  ]);
  const unknown = [
    ...(knowsPublishers
      ? []
      : ['Jetlab cannot see who publishes: that needs the lab, without TLS and without WebSocket or MQTT clients.']),
    ...(knowsSubscribers ? [] : ['This login may not see who subscribes.']),
  ];
  const clients = users.map(
    ({ client, cid, node, does, subject, messages }) =>
      `  ${client ?? `client ${cid}`} on ${node} ${does} ${does === 'publishes' ? 'on' : 'to'} ${subject} (${formatCountOf(messages, 'message')})`,
  );
  return [
    ...phases,
    ...plan.obstacles.map((text) => `${style.bad('first')} ${text}`),
    ...plan.waits.map((text) => `${style.late('wait')} ${text}`),
    ...plan.limits.map((text) => `${style.faint('note')} ${text}`),
    ...(clients.length > 0 ? [`Clients that need ${renaming.from}:`, ...clients] : []),
    ...(clients.length === 0 && unknown.length === 0 ? [`Jetlab heard no client that needs ${renaming.from}.`] : []),
    ...unknown,
  ];
}

/** Formatters for the output of `jetlab design rename --rehearse`. */
export const rehearsalLines = {
  phase: ({ phase, acked, tookMs }: Exclude<Rehearsal, { at: 'idle' }>['phases'][number]): string =>
    `${PHASE_LABELS[phase].title}: ${tookMs} ms, after ${formatCountOf(acked, 'message')}.`,
  end: (ended: Exclude<Rehearsal, { at: 'idle' }>, style: Style): string[] => {
    const { at, acked, lost, failed, repeated, receivers } = ended;
    if (at === 'stopped') return ['The rehearsal was stopped. The copies are deleted.'];
    const figure = (count: number): string => (count === 0 ? style.good('0') : style.bad(formatCount(count)));
    return [
      `Lost ${figure(lost ?? 0)} of ${formatCountOf(acked, 'acked message')}. ${formatCountOf(failed, 'message')} without an ack.`,
      ...receivers.map(
        ({ name, expected, missed, twice }) =>
          `Of ${formatCountOf(expected, 'message')}, ${name} missed ${figure(missed)} and got ${formatCount(twice)} twice.`,
      ),
      ...(repeated === 0 ? [] : [repeatedText(repeated)]),
    ];
  },
};
