import { useState } from 'react';
import { consumerFields, type ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { ChosenFields, createDraft, WizardBar, ProblemList } from '#renderer/features/config/index.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { consumerPath, streamPath } from '#renderer/state/paths.ts';
import { usePrefilled } from '#renderer/state/prefill.ts';
import { navigateLater } from '#renderer/state/route.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';
import type { ConsumerStep } from './consumer-steps.ts';
import { ConsumerForm } from './ConsumerForm.tsx';
import { DeadLettersMade } from './DeadLetterOffer.tsx';
import { StartPage } from './StartPage.tsx';
import { useCheckContext } from './use-check-context.ts';
import { useDeadLetterPlan } from './use-dead-letter-plan.ts';

/** The draft of the new consumer, which is kept as long as the window is open. */
const useNewConsumer = createDraft<ConsumerStep>('delivery');
trackUnsaved('new consumer', useNewConsumer, ({ hasBegun }) => (hasBegun ? [{ name: 'The new consumer' }] : []));

/**
 * The wizard that creates a consumer. It first asks for the consumer's purpose, then shows the form with all fields.
 */
export function ConsumerWizard({ stream }: { stream: string }) {
  const host = useHost();
  const draft = useNewConsumer();
  const consumers = useTopic('consumer.list', { stream });
  const [isChoosing, setChoosing] = useState(!draft.hasBegun);
  const { isBusy, error, run: doing } = useWork('consumer.create');
  const config = draft.config as ConsumerConfig;
  const name = config.durable_name ?? config.name ?? '';
  const deadLetters = useDeadLetterPlan(stream, config);
  const checkContext = useCheckContext(stream, config, { keepsDead: deadLetters.makes !== null });
  usePrefilled('consumer', (config) => {
    // The user's own draft is never replaced.
    if (draft.hasBegun) return;
    draft.begin({ config });
    draft.go('review');
    setChoosing(false);
  });

  const copy = (from: string) =>
    doing(async () => {
      const { config: found } = await host.call('consumer.get', { stream, name: from });
      const { durable_name, name: _name, ...rest } = found;
      draft.begin({ config: durable_name === undefined ? rest : { durable_name: `${from}-copy`, ...rest } });
      setChoosing(false);
    });
  const submit = () =>
    doing(async () => {
      const go = navigateLater();
      await deadLetters.make();
      const created = await host.call('consumer.create', { stream, config });
      draft.clear();
      toast({
        tone: 'plain',
        icon: 'users',
        title: `${created.name} created`,
        text: deadLetters.makes === null ? undefined : `The stream ${deadLetters.makes} records its dead letters.`,
      });
      go(consumerPath(stream, created.name));
    });

  const bar = (
    <WizardBar
      kind="consumer"
      parent={{ label: stream, path: streamPath(stream, 'consumers') }}
      name={name}
      draft={draft}
      firstStep="delivery"
      isChoosing={isChoosing}
      onChoosing={setChoosing}
    />
  );
  if (isChoosing || !draft.hasBegun)
    return (
      <div className="fill-column">
        {bar}
        {error && <ErrorNote error={error} />}
        <StartPage
          stream={stream}
          consumers={consumers ?? []}
          isBusy={isBusy}
          onCopy={(from) => void copy(from)}
          onBegin={(begun, intent, view) => {
            draft.begin({ config: begun, intent });
            if (view === 'json') draft.go('json');
            setChoosing(false);
          }}
        />
      </div>
    );
  return (
    <ConsumerForm
      stream={stream}
      label="New consumer"
      mode="create"
      useDraft={useNewConsumer}
      checkContext={checkContext}
      deadLetters={deadLetters.plan}
      bar={bar}
      submitLabel="Create consumer"
      isBusy={isBusy}
      onSubmit={() => void submit()}
      review={(problems) => (
        <>
          {error && <ErrorNote error={error} />}
          <ProblemList fields={consumerFields} problems={problems} onGo={(group) => draft.go(group as ConsumerStep)} />
          <ChosenFields fields={consumerFields} config={config} />
          <DeadLettersMade name={deadLetters.makes} />
        </>
      )}
    />
  );
}
