import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { consumerFields, type ConsumerConfig, type ConsumerField } from '#features/config/model/consumer/index.ts';
import { formatChoice } from '#features/config/model/format-choice.ts';
import { isChanged, stepStates, type DraftState, type FormProblem } from '#renderer/features/config/index.ts';
import type { Step } from '#renderer/ui/Steps.tsx';

export type ConsumerStep = 'delivery' | 'acks' | 'limits' | 'advanced' | 'review' | 'json';
const order = ['delivery', 'acks', 'limits', 'advanced', 'review'] as const;

const labels: Record<(typeof order)[number], string> = {
  delivery: 'Delivery',
  acks: 'Acks & redelivery',
  limits: 'Limits',
  advanced: 'Advanced',
  review: 'Review',
};

export const stepTitles: Record<ConsumerStep, { title: string; lead?: string }> = {
  delivery: {
    title: 'Delivery',
    lead: 'A consumer delivers the messages of a stream and remembers its position.',
  },
  acks: {
    title: 'Acks and redelivery',
    lead: 'If no client acks a message in time, the server delivers it again, up to the maximum number of deliveries.',
  },
  limits: { title: 'Limits' },
  advanced: { title: 'Optional features' },
  review: { title: 'Review' },
  json: { title: 'Full configuration as JSON' },
};

/**
 * Returns whether a configuration is for a pull or a push consumer. Any `deliver_subject`, even an empty one, means
 * push.
 */
export function kindOf(config: Pick<ConsumerConfig, 'deliver_subject'>): 'pull' | 'push' {
  return config.deliver_subject === undefined ? 'pull' : 'push';
}

/** Returns the fields of a wizard step that apply to a pull or a push consumer, according to `kind`. */
export function fieldsOf(step: ConsumerStep, kind: 'pull' | 'push'): ConsumerField[] {
  return consumerFields.filter((field) => field.group === step && (field.of === 'both' || field.of === kind));
}

/**
 * Converts a configuration to that of a pull or a push consumer, and removes the fields that only the other kind has.
 */
export function asKind(config: ConsumerConfig, kind: 'pull' | 'push'): ConsumerConfig {
  const gone = new Set<string>(
    consumerFields.filter((field) => field.of !== 'both' && field.of !== kind).map((field) => field.name),
  );
  const kept = Object.fromEntries(Object.entries(config).filter(([name]) => !gone.has(name)));
  return kind === 'push' ? { deliver_subject: '', ...kept } : kept;
}

/** Returns the state of each wizard step, with a summary of the choices made in that step. */
export function viewSteps(
  draft: Pick<DraftState<ConsumerStep>, 'config' | 'step' | 'visited' | 'touched'>,
  problems: readonly FormProblem[],
): Step<ConsumerStep>[] {
  const config = draft.config as ConsumerConfig;
  const kind = kindOf(config);
  const steps = order.map((id) => ({
    id,
    label: labels[id],
    names: fieldsOf(id, kind).map((field) => field.name),
    summary: summaryOf(id, config, kind),
  }));
  return stepStates(draft, problems, steps);
}

function summaryOf(step: (typeof order)[number], config: ConsumerConfig, kind: 'pull' | 'push'): string {
  switch (step) {
    case 'delivery': {
      const filters = config.filter_subjects ?? (config.filter_subject ? [config.filter_subject] : []);
      return [kind === 'pull' ? 'Pull' : 'Push', filters[0] ?? 'all subjects'].join(', ');
    }
    case 'acks': {
      const policy = formatChoice('ack_policy', config.ack_policy ?? 'none');
      if ((config.ack_policy ?? 'none') === 'none') return 'No acks';
      const wait = config.backoff?.[0] ?? config.ack_wait;
      return [
        policy,
        ...(wait ? [formatDuration(nanosFromWire(wait))] : []),
        ...(config.max_deliver && config.max_deliver > 0 ? [`${config.max_deliver} times`] : []),
      ].join(', ');
    }
    case 'limits':
    case 'advanced': {
      const changed = fieldsOf(step, kind).filter((field) => isChanged(field, config)).length;
      return changed === 0 ? 'Defaults' : `${changed} changed`;
    }
    case 'review':
      return '';
  }
}
