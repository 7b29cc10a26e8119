import { storedOtherwise } from '#features/config/model/stored-otherwise.ts';
import {
  diffStreamConfig,
  permanentChanges,
  streamFields,
  type StreamConfig,
} from '#features/config/model/stream/index.ts';
import {
  changedNames,
  refusalsOf,
  ReviewChanges,
  UnreadNote,
  useConfirmUpdate,
  useEdit,
} from '#renderer/features/config/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { streamPath } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import { useAccountLimits } from '#renderer/state/use-account-limits.ts';
import { useServerCount } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useRate } from '../detail/use-rate.ts';
import { StreamListSkeleton } from '../list/StreamListSkeleton.tsx';
import { undoToast } from '../snapshots/undo.tsx';
import { checkContextOf } from '../wizard/check-context.ts';
import type { StreamStep } from '../wizard/stream-steps.ts';
import { StreamForm } from '../wizard/StreamForm.tsx';

/**
 * The screen that edits a stream's configuration. The user fills in the form, and reviews the old and new values before
 * the update is sent.
 */
export function EditStream({ name }: { name: string }) {
  const host = useHost();
  const streams = useTopic('stream.list', null);
  const lab = useTopic('lab.snapshot', null);
  const servers = useServerCount();
  const account = useAccountLimits();
  const listed = streams?.find((stream) => stream.name === name);
  const rate = useRate(listed?.last_seq);
  const { useDraft, detail, isBusy, error, run, reload, merged } = useEdit(
    'stream.get',
    { name },
    'subjects' as StreamStep,
  );
  const { confirmUpdate, dialog } = useConfirmUpdate();
  const draft = useDraft();
  const back = streamPath(name, 'config');
  const config = draft.config as StreamConfig;
  const base = draft.base as StreamConfig;
  const holds = detail?.state ?? { messages: 0, bytes: 0, subjects: 0, consumers: 0 };
  const changes = refusalsOf(diffStreamConfig(base, config, holds));
  const submit = () =>
    run(async () => {
      const go = navigateLater();
      const { now, config: next } = await merged();
      const wanted = next as StreamConfig;
      if (!(await confirmUpdate(name, permanentChanges(now.config, wanted, now.state, Date.now())))) return;
      const { snapshot, config: stored } = await host.call('stream.update', { config: wanted, revision: now.revision });
      const text = storedOtherwise(streamFields, wanted, stored).join(' ');
      if (text !== '') toast({ tone: 'late', title: `${name} has other values than you chose`, text });
      const title = `${name} changed`;
      if (snapshot === null) toast({ tone: 'plain', icon: 'streams', title });
      else undoToast({ host, title, snapshot, messages: null });
      go(config.num_replicas === base.num_replicas ? back : streamPath(name, 'overview'));
    });
  const bar = (
    <ScreenBar
      crumb={
        <>
          <PathLink to={back} className="text-3">
            {name}
          </PathLink>
          <Icon name="chevron-right" size={14} />
        </>
      }
      title="Edit"
      actions={
        <>
          {draft.hasBegun && (
            <Button variant="quiet" onPress={() => draft.go(draft.step === 'json' ? 'subjects' : 'json')}>
              {draft.step === 'json' ? 'Edit as form' : 'Edit as JSON'}
            </Button>
          )}
          <IconButton icon="close" label="Discard changes and close" onPress={() => navigate(back)} />
        </>
      }
    />
  );
  if (!draft.hasBegun || !detail)
    return (
      <div className="fill-column">
        {bar}
        {error ? (
          <div className="alone">
            <UnreadNote error={error} onReload={reload} />
          </div>
        ) : (
          <StreamListSkeleton />
        )}
      </div>
    );
  const { state } = detail;
  return (
    <>
      <StreamForm
        label={`Edit ${name}`}
        mode="update"
        useDraft={useDraft}
        checkContext={{ ...checkContextOf(lab, streams, null, servers, account), now: base, holds: state }}
        bar={bar}
        more={changes.refusals}
        submitLabel="Apply changes"
        isBusy={isBusy}
        idle={changedNames(streamFields, base, config).size === 0 ? 'You have not changed anything yet' : null}
        measured={
          rate === null
            ? null
            : { rate: Math.round(rate), size: state.messages > 0 ? Math.round(state.bytes / state.messages) : 0 }
        }
        onSubmit={() => void submit()}
        review={(problems) => (
          <ReviewChanges
            name={name}
            fields={streamFields}
            draft={draft}
            notes={changes.notes}
            problems={problems}
            error={error}
          />
        )}
      />
      {dialog}
    </>
  );
}
