import { useState } from 'react';
import { compareVersions } from '#basics/nats/config-field.ts';
import {
  consumerFields,
  diffConsumerConfig,
  filtersOf,
  type ConsumerConfig,
} from '#features/config/model/consumer/index.ts';
import { storedOtherwise } from '#features/config/model/stored-otherwise.ts';
import { changedNames, refusalsOf, ReviewChanges, useEdit } from '#renderer/features/config/index.ts';
import { useAnswer, useHost } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { consumerPath } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from '../detail/ConsumerDetail.module.css';
import { InterestLossNote } from '../InterestLossNote.tsx';
import { ConsumersSkeleton } from '../list/ConsumersSkeleton.tsx';
import type { ConsumerStep } from './consumer-steps.ts';
import { ConsumerForm } from './ConsumerForm.tsx';
import { DeadLettersMade } from './DeadLetterOffer.tsx';
import { useCheckContext } from './use-check-context.ts';
import { useDeadLetterPlan } from './use-dead-letter-plan.ts';

interface EditConsumerProps {
  stream: string;
  name: string;
}

/** Edits a consumer's configuration: the form, then a comparison of old and new, then the update. */
export function EditConsumer({ stream, name }: EditConsumerProps) {
  const host = useHost();
  const { useDraft, isBusy, error, run, merged } = useEdit(
    'consumer.get',
    { stream, name },
    'delivery' as ConsumerStep,
  );
  const draft = useDraft();
  const config = draft.config as ConsumerConfig;
  const base = draft.base as ConsumerConfig;
  const deadLetters = useDeadLetterPlan(stream, config);
  const checkContext = useCheckContext(stream, config, { now: base, keepsDead: deadLetters.makes !== null });
  const changes = refusalsOf(diffConsumerConfig(base, config));
  const change = { kind: 'filter', name, filters: filtersOf(config) } as const;
  const isRefiltered = draft.hasBegun && filtersOf(base).join(' ') !== change.filters.join(' ');
  // The consumer goes on while the user edits, so each step asks again.
  const check = useAnswer('consumer.losses', isRefiltered ? { stream, change } : undefined, {
    again: draft.step,
    quietMs: 350,
  });
  const lost = isRefiltered ? check.answer : null;
  const isChecking = isRefiltered && !check.isCurrent;
  const isUnchanged = changedNames(consumerFields, base, config).size === 0;
  const canKeep = lost !== null && !lost.isAtOnce && compareVersions(checkContext.version ?? '0', '2.14.0') >= 0;
  const [keepsMessages, setKeepsMessages] = useState(true);
  const back = consumerPath(stream, name, 'config');
  const submit = () =>
    run(async () => {
      const go = navigateLater();
      const { now, config: next } = await merged();
      await deadLetters.make();
      const stored = await host.call('consumer.update', {
        stream,
        config: next as ConsumerConfig,
        revision: now.revision,
        keepsMessages: canKeep && keepsMessages,
      });
      const text = storedOtherwise(consumerFields, next, stored.config).join(' ');
      toast({ tone: text === '' ? 'plain' : 'late', icon: 'users', title: `${name} changed`, text });
      go(back);
    });
  if (!draft.hasBegun)
    return error ? (
      <div className="alone grow">
        <ErrorNote error={error} />
      </div>
    ) : (
      <ConsumersSkeleton />
    );
  return (
    <ConsumerForm
      stream={stream}
      label={`Edit ${name}`}
      mode="update"
      useDraft={useDraft}
      checkContext={checkContext}
      more={changes.refusals}
      deadLetters={deadLetters.plan}
      submitLabel="Apply changes"
      isBusy={isBusy}
      idle={isUnchanged ? 'You have not changed anything yet' : isChecking ? 'Checking the new filter …' : null}
      onSubmit={() => void submit()}
      bar={
        <header className={styles.bar}>
          <PathLink to={back} className="text-3">
            {name}
          </PathLink>
          <h2 className="fs-15 fw-semi">Edit</h2>
          <span className={styles.actions}>
            <Button size="sm" variant="quiet" onPress={() => draft.go(draft.step === 'json' ? 'delivery' : 'json')}>
              {draft.step === 'json' ? 'Edit as form' : 'Edit as JSON'}
            </Button>
            <Button size="sm" onPress={() => navigate(back)}>
              Discard
            </Button>
          </span>
        </header>
      }
      review={(problems) => (
        <>
          <ReviewChanges
            name={name}
            fields={consumerFields}
            draft={draft}
            notes={changes.notes}
            problems={problems}
            error={error}
          />
          {isRefiltered && check.isCurrent && (
            <InterestLossNote stream={stream} change={change} check={check}>
              {canKeep && (
                <Checkbox isOn={keepsMessages} onChange={setKeepsMessages}>
                  Keep them, and deliver them to {name}. It then also delivers messages in flight again.
                </Checkbox>
              )}
            </InterestLossNote>
          )}
          <DeadLettersMade name={deadLetters.makes} />
        </>
      )}
    />
  );
}
