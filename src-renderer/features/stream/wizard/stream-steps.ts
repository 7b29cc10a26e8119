import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { streamFields, withStreamDefaults, type StreamConfig } from '#features/config/model/stream/index.ts';
import { isChanged, stepStates, type DraftState, type FormProblem } from '#renderer/features/config/index.ts';
import type { Step } from '#renderer/ui/Steps.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { formatRetention } from '../list/stream-columns.tsx';

/**
 * A page of the stream form. `json` is the page that shows the whole configuration as text; it is outside the wizard's
 * sequence of steps.
 */
export type StreamStep = 'subjects' | 'limits' | 'storage' | 'advanced' | 'review' | 'json';
const order = ['subjects', 'limits', 'storage', 'advanced', 'review'] as const;

const labels: Record<(typeof order)[number], string> = {
  subjects: 'Subjects',
  limits: 'Retention & limits',
  storage: 'Storage & replicas',
  advanced: 'Advanced',
  review: 'Review',
};

/** Heading and first sentence of each step. */
export const stepTitles: Record<StreamStep, { title: string; lead?: string }> = {
  subjects: {
    title: 'Name and subjects',
    lead: 'A stream stores the messages on its subjects. Each subject belongs to one stream.',
  },
  limits: {
    title: 'Retention and limits',
    lead: 'Retention decides when the stream removes messages: at a limit, or after consumers ack them.',
  },
  storage: {
    title: 'Storage and replicas',
    lead: 'How many servers store each message, and whether they store it in files or in memory.',
  },
  advanced: { title: 'Optional features', lead: 'These features are off until you turn them on.' },
  review: { title: 'Review' },
  json: { title: 'Full configuration as JSON' },
};

/** Names of the fields that a step asks for. */
export function fieldsOf(step: StreamStep): string[] {
  return streamFields.filter((field) => field.group === step).map((field) => field.name);
}

/** Returns the state of each of the wizard's steps, and a summary of the choices in it, for the list on the left. */
export function viewSteps(
  draft: Pick<DraftState<StreamStep>, 'config' | 'step' | 'visited' | 'touched'>,
  problems: readonly FormProblem[],
): Step<StreamStep>[] {
  const config = draft.config as StreamConfig;
  const steps = order.map((id) => ({ id, label: labels[id], names: fieldsOf(id), summary: summaryOf(id, config) }));
  return stepStates(draft, problems, steps);
}

function summaryOf(step: (typeof order)[number], config: StreamConfig): string {
  const full = withStreamDefaults(config);
  switch (step) {
    case 'subjects': {
      if (config.mirror) return `mirror of ${config.mirror.name || '…'}`;
      const [first = '', ...rest] = config.subjects ?? [];
      const sources = config.sources?.length ?? 0;
      if (first === '' && sources > 0) return sources === 1 ? '1 source' : `${sources} sources`;
      return rest.length > 0 ? `${first} +${rest.length}` : first;
    }
    case 'limits':
      return [
        formatRetention(full.retention),
        ...(full.max_age > 0 ? [formatDuration(nanosFromWire(full.max_age))] : []),
        ...(full.max_bytes > 0 ? [formatLimitBytes(full.max_bytes)] : []),
      ].join(', ');
    case 'storage':
      return `${formatStorage(full.storage)}, R${full.num_replicas}`;
    case 'advanced': {
      const changed = streamFields.filter((field) => field.group === 'advanced' && isChanged(field, config)).length;
      return changed === 0 ? 'Defaults' : `${changed} changed`;
    }
    case 'review':
      return '';
  }
}
