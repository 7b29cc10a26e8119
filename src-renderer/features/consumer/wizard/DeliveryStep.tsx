import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { FieldGroup, FieldRow, type FieldRowDraft } from '#renderer/features/config/index.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { asKind, fieldsOf, kindOf } from './consumer-steps.ts';

interface DeliveryStepProps {
  draft: FieldRowDraft;
  version: string | null;
  /** For each filter, the number of messages in the stream that match it now. */
  matches: Readonly<Record<string, number | null>>;
  onReplace: (config: ConsumerConfig) => void;
}

const kinds = [
  { id: 'pull', label: 'Pull' },
  { id: 'push', label: 'Push' },
] as const;
const lives = [
  { id: 'durable', label: 'Durable' },
  { id: 'ephemeral', label: 'Ephemeral' },
] as const;

/**
 * The wizard's step for what the consumer delivers: pull or push, its name, its filters with their current matches, and
 * where it starts.
 */
export function DeliveryStep({ draft, version, matches, onReplace }: DeliveryStepProps) {
  const config = draft.config as ConsumerConfig;
  const kind = kindOf(config);
  const isDurable = config.durable_name !== undefined;
  const fields = fieldsOf('delivery', kind);
  const policy = config.deliver_policy ?? 'all';
  const live = (next: 'durable' | 'ephemeral') => {
    const { durable_name: old, name: given, ...rest } = config;
    onReplace(
      next === 'durable' ? { durable_name: old ?? given ?? '', ...rest } : { ...rest, ...(old ? { name: old } : {}) },
    );
  };
  return (
    <>
      {draft.mode === 'create' && (
        <>
          <Field
            label="Kind"
            layout="left"
            help={
              kind === 'pull'
                ? 'Clients request as many messages as they can handle. You cannot change this after creation.'
                : 'The server sends messages to a subject as soon as they arrive. You cannot change this after creation.'
            }
          >
            {() => (
              <Segmented
                label="Kind"
                options={kinds}
                value={kind}
                onChange={(next) => onReplace(asKind(config, next))}
              />
            )}
          </Field>
          <Field
            label="Lifetime"
            layout="left"
            help={
              isDurable
                ? 'The consumer exists until somebody deletes it.'
                : 'The server deletes the consumer when nobody uses it for some time.'
            }
          >
            {() => (
              <Segmented label="Lifetime" options={lives} value={isDurable ? 'durable' : 'ephemeral'} onChange={live} />
            )}
          </Field>
        </>
      )}
      <FieldGroup
        fields={fields}
        draft={draft}
        version={version}
        rows={{
          // Show only one of `name` and `durable_name`, because the server requires them to be equal.
          ...(isDurable ? { name: null } : { durable_name: null }),
          ...(policy === 'by_start_sequence' || draft.config['opt_start_seq'] !== undefined
            ? {}
            : { opt_start_seq: null }),
          ...(policy === 'by_start_time' || draft.config['opt_start_time'] !== undefined
            ? {}
            : { opt_start_time: null }),
          ...(draft.mode === 'create' && {
            [isDurable ? 'durable_name' : 'name']: (field) => (
              <FieldRow
                field={field}
                draft={draft}
                placeholder={isDurable ? 'billing' : 'the server chooses a name'}
                autoFocus
              />
            ),
          }),
        }}
        hints={{
          filter_subject: hint(matches, config.filter_subject ? [config.filter_subject] : []),
          filter_subjects: hint(matches, config.filter_subjects ?? []),
        }}
      />
    </>
  );
}

function hint(matches: Readonly<Record<string, number | null>>, filters: readonly string[]) {
  const mine = filters.flatMap((filter) => {
    const messages = Object.hasOwn(matches, filter) ? matches[filter] : undefined;
    return messages === undefined ? [] : [{ filter, messages }];
  });
  if (mine.length === 0) return undefined;
  return {
    text: mine
      .map(({ filter, messages }) => {
        const found = messages === null ? 'too many to count' : counted(messages, 'message');
        return mine.length === 1 ? `Matches ${found} in the stream now.` : `${filter}: ${found}`;
      })
      .join('; '),
    tone: mine.some((item) => item.messages === 0) ? ('late' as const) : ('plain' as const),
  };
}
