import { useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { commandHere } from '#renderer/state/command-target.ts';
import { useWorld } from '#renderer/state/world.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { undoToast } from '../snapshots/undo.tsx';
import { LossesView } from './LossesView.tsx';
import { emptyPurge, purgeCommand, readPurge, type PurgeDraft } from './read-purge.ts';
import { useLosses } from './use-losses.ts';

interface PurgeDialogProps {
  stream: string;
  host: HostClient;
  onClose: () => void;
}

const whats = [
  { id: 'all', label: 'All' },
  { id: 'subject', label: 'One subject' },
  { id: 'before', label: 'Up to a sequence' },
  { id: 'keep', label: 'All except newest' },
] as const;

/**
 * The dialog that purges a stream. The user chooses which messages to purge, sees their number and whether the purge
 * can be undone, and confirms by typing the stream's name.
 */
export function PurgeDialog({ stream, host, onClose }: PurgeDialogProps) {
  const [draft, setDraft] = useState<PurgeDraft>(emptyPurge);
  const read = readPurge(draft);
  const purge = 'purge' in read ? read.purge : null;
  const world = useWorld();
  const command = purge && commandHere(world, purgeCommand(stream, purge));
  const { losses, error } = useLosses(stream, purge === null ? null : { kind: 'purge', purge });
  const errorOf = (field: 'subject' | 'before' | 'keep') =>
    'error' in read && read.field === field && draft[field] !== '' ? read.error : null;
  const run = async (confirm: string) => {
    if (purge === null) return;
    const { messages, snapshot } = await host.call('stream.purge', { name: stream, confirm, purge });
    const title = `${counted(messages, 'message')} purged from ${stream}`;
    if (snapshot !== null) undoToast({ host, title, snapshot, messages });
    else toast({ tone: 'plain', icon: 'trash', title });
  };
  return (
    <ConfirmDialog
      title={`Purge ${stream}`}
      word={stream}
      confirmLabel={`Purge ${stream}`}
      onConfirm={run}
      explain={(thrown) => toErrorData(thrown, 'stream.purge')}
      isReady={purge !== null && losses !== null}
      onClose={onClose}
    >
      <Field label="Messages to delete">
        {() => (
          <Segmented
            label="Messages to delete"
            options={whats}
            value={draft.what}
            onChange={(what) => setDraft({ ...draft, what })}
          />
        )}
      </Field>
      {draft.what === 'before' && (
        <Field label="Last sequence to delete" error={errorOf('before')}>
          {(ids) => (
            <Input
              {...ids}
              mono
              icon="hash"
              inputMode="numeric"
              value={draft.before}
              onChange={(before) => setDraft({ ...draft, before })}
            />
          )}
        </Field>
      )}
      {draft.what === 'keep' && (
        <Field label="Number of messages to keep" error={errorOf('keep')}>
          {(ids) => (
            <Input
              {...ids}
              mono
              inputMode="numeric"
              value={draft.keep}
              onChange={(keep) => setDraft({ ...draft, keep })}
            />
          )}
        </Field>
      )}
      {draft.what !== 'all' && (
        <Field
          label={draft.what === 'subject' ? 'Subject' : 'Subject (optional)'}
          help={draft.what === 'subject' ? 'You can use wildcards.' : 'Leave empty for all subjects.'}
          error={errorOf('subject')}
        >
          {(ids) => (
            <Input {...ids} mono value={draft.subject} onChange={(subject) => setDraft({ ...draft, subject })} />
          )}
        </Field>
      )}
      {error ? (
        <ErrorNote error={error} />
      ) : (
        purge !== null && <LossesView losses={losses} purges={draft.what === 'all' ? 'all' : 'some'} />
      )}
      {command && <Code label="nats CLI command" text={command} wrap />}
    </ConfirmDialog>
  );
}
