import { formatCount } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { consumerCode } from '#features/codegen/model/config/index.ts';
import {
  checkConsumerConfig,
  ConsumerConfig,
  consumerFields,
  redeliverySchedule,
  type ConsumerCheckContext,
  type ConsumerProblem,
} from '#features/config/model/consumer/index.ts';
import {
  ConfigForm,
  FieldGroup,
  openProblems,
  rowDraft,
  type FormProblem,
  type FormProps,
} from '#renderer/features/config/index.ts';
import { useDestination } from '#renderer/state/world.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { AcksStep } from './AcksStep.tsx';
import { fieldsOf, kindOf, stepTitles, viewSteps, type ConsumerStep } from './consumer-steps.ts';
import styles from './ConsumerForm.module.css';
import type { DeadLetterPlan } from './DeadLetterOffer.tsx';
import { DeliveryStep } from './DeliveryStep.tsx';

interface ConsumerFormProps extends FormProps<ConsumerStep> {
  stream: string;
  /** What the configuration is validated against, such as the stream and its other consumers. */
  checkContext: ConsumerCheckContext;
  /**
   * Further problems to show when an existing consumer is edited. The validation rules for a new consumer do not find
   * them.
   */
  more?: readonly FormProblem[];
  deadLetters: DeadLetterPlan | null;
}

/** The form with all fields of a consumer, used both to create and to edit one. */
export function ConsumerForm({ stream, checkContext, more = [], deadLetters, ...form }: ConsumerFormProps) {
  const destination = useDestination();
  const draft = form.useDraft();
  const config = draft.config as ConsumerConfig;
  const kind = kindOf(config);
  const version = checkContext.version ?? null;
  const problems = openProblems(draft, [...more, ...checkConsumerConfig(config, checkContext)]);
  const rows = rowDraft(draft, {
    fields: consumerFields,
    problems: withoutOffers(problems),
    mode: form.mode,
    base: draft.base,
  });
  return (
    <ConfigForm
      {...form}
      noun="consumer"
      fields={consumerFields}
      schema={ConsumerConfig}
      problems={problems}
      steps={viewSteps(draft, problems)}
      titles={stepTitles}
      namesIn={(step) => fieldsOf(step, kind).map((field) => field.name)}
      code={(language) => consumerCode(stream, config, language, destination)}
      asideLabel="Summary and code"
      aside={
        <section className={styles.means} aria-label="Summary">
          <h3>Summary</h3>
          <Facts rows={meaningOf(config)} />
        </section>
      }
    >
      {draft.step === 'delivery' && (
        <DeliveryStep draft={rows} version={version} matches={checkContext.matches ?? {}} onReplace={draft.replace} />
      )}
      {draft.step === 'acks' && <AcksStep draft={rows} version={version} deadLetters={deadLetters} />}
      {(draft.step === 'limits' || draft.step === 'advanced') && (
        <FieldGroup fields={fieldsOf(draft.step, kind)} draft={rows} version={version} />
      )}
    </ConfigForm>
  );
}

/** Filters out the advice to create a dead-letter stream, because the form has a separate section for that offer. */
function withoutOffers(problems: readonly (FormProblem | ConsumerProblem)[]): FormProblem[] {
  return problems.filter((problem) => !('offers' in problem) || problem.offers === undefined);
}

/** A short summary of a consumer's configuration. */
function meaningOf(config: ConsumerConfig): [term: string, value: string][] {
  const acks = config.ack_policy ?? 'none';
  const end = redeliverySchedule(config)?.end;
  const inactive = config.inactive_threshold ?? 0;
  const isDurable = config.durable_name !== undefined;
  return [
    ['Delivers to', whoOf(config)],
    [
      'Message is finished',
      acks === 'none' ? 'when delivered' : acks === 'all' ? 'when it or a later one is acked' : 'when it is acked',
    ],
    [
      'Max in flight',
      acks === 'none'
        ? 'not counted'
        : config.max_ack_pending === -1
          ? 'no limit'
          : formatCount(config.max_ack_pending ?? 1_000),
    ],
    ['Stops delivery', end?.what === 'gives-up' ? `${formatLength(end.at / 1e6)} after the first delivery` : 'never'],
    [
      'Deleted automatically',
      inactive > 0 ? `after ${formatDuration(nanosFromWire(inactive))}` : isDurable ? 'never' : 'after 5 s without use',
    ],
  ];
}

function whoOf(config: ConsumerConfig): string {
  if (kindOf(config) === 'pull') return 'clients that pull';
  const subject = config.deliver_subject || '…';
  return config.deliver_group ? `${subject}, shared by ${config.deliver_group}` : subject;
}
