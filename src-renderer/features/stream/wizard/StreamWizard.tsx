import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { streamFields, type StreamConfig } from '#features/config/model/stream/index.ts';
import {
  ChosenFields,
  createDraft,
  WizardBar,
  ProblemList,
  type FormProblem,
} from '#renderer/features/config/index.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { NEW_STREAM_FOR_TOPOLOGY, streamPath } from '#renderer/state/paths.ts';
import { usePrefilled } from '#renderer/state/prefill.ts';
import { navigateLater, usePath } from '#renderer/state/route.ts';
import { useAccountLimits } from '#renderer/state/use-account-limits.ts';
import { useServerCount } from '#renderer/state/world.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';
import { checkContextOf } from './check-context.ts';
import { StartPage } from './StartPage.tsx';
import type { StreamStep } from './stream-steps.ts';
import { StreamForm } from './StreamForm.tsx';

/**
 * The draft of the new stream. It is kept until the window closes, so that the user's input survives a refused create
 * or a visit to another screen.
 */
const useNewStream = createDraft<StreamStep>('subjects');
trackUnsaved('new stream', useNewStream, ({ hasBegun }) => (hasBegun ? [{ name: 'The new stream' }] : []));

/**
 * The wizard for a new stream. It asks for the stream's purpose, then shows the form with all fields. Values are
 * checked while the user types, and explained on the right.
 */
export function StreamWizard() {
  const draft = useNewStream();
  const streams = useTopic('stream.list', null);
  const lab = useTopic('lab.snapshot', null);
  const servers = useServerCount();
  const create = useCall('stream.create');
  const read = useCall('stream.get');
  const checkContext = checkContextOf(lab, streams, draft.intent, servers, useAccountLimits());
  const [isChoosing, setChoosing] = useState(!draft.hasBegun);
  const config = draft.config as StreamConfig;
  const returnsToTopology = usePath() === NEW_STREAM_FOR_TOPOLOGY;
  usePrefilled('stream', (config) => {
    // The user's own draft is never replaced.
    if (draft.hasBegun) return;
    draft.begin({ config });
    draft.go('review');
    setChoosing(false);
  });

  const copy = async (name: string) => {
    const found = await read.call({ name });
    if (!found) return;
    const { name: _old, ...rest } = found.config;
    draft.begin({ config: { name: `${name}_COPY`, ...rest } });
    draft.touch('name', 'subjects');
    setChoosing(false);
  };
  const submit = async () => {
    const go = navigateLater();
    const created = await create.call(config);
    if (!created) return;
    draft.clear();
    go(returnsToTopology ? '/cluster' : streamPath(created.name));
    toast({
      tone: 'plain',
      icon: 'streams',
      title: `${created.name} created`,
      text: created.leader ? `Its leader is ${created.leader}.` : undefined,
    });
  };

  const bar = (
    <WizardBar
      kind="stream"
      parent={{ label: 'Streams', path: '/streams' }}
      name={config.name}
      draft={draft}
      firstStep="subjects"
      isChoosing={isChoosing}
      onChoosing={setChoosing}
    />
  );
  if (isChoosing || !draft.hasBegun)
    return (
      <div className="fill-column">
        {bar}
        {read.error && <ErrorNote error={read.error} />}
        <StartPage
          servers={checkContext.servers}
          streams={streams ?? []}
          isBusy={read.isBusy}
          onCopy={(name) => void copy(name)}
          onBegin={(begun, intent, view) => {
            draft.begin({ config: begun, intent });
            if (view === 'json') draft.go('json');
            setChoosing(false);
          }}
        />
      </div>
    );
  return (
    <StreamForm
      label="New stream"
      mode="create"
      useDraft={useNewStream}
      checkContext={checkContext}
      bar={bar}
      submitLabel="Create stream"
      isBusy={create.isBusy}
      measured={null}
      onSubmit={() => void submit()}
      review={(problems) => <ReviewStep config={config} problems={problems} error={create.error} onGo={draft.go} />}
    />
  );
}

interface ReviewStepProps {
  config: StreamConfig;
  problems: readonly FormProblem[];
  error: ErrorData | null;
  onGo: (step: StreamStep) => void;
}

/**
 * The wizard's last step. It lists the form's remaining problems and advice, and every field whose value differs from
 * the server's default.
 */
function ReviewStep({ config, problems, error, onGo }: ReviewStepProps) {
  return (
    <>
      {error && <ErrorNote error={error} />}
      <ProblemList fields={streamFields} problems={problems} onGo={(group) => onGo(group as StreamStep)} />
      <ChosenFields fields={streamFields} config={config} />
    </>
  );
}
