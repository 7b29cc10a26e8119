import { useState } from 'react';
import { useAnswer, useHost, useWork } from '#renderer/host/index.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';

interface MarkersDialogProps {
  bucket: string;
  /**
   * Whether storage space must be freed urgently. The dialog then preselects all delete markers, not only those older
   * than 30 minutes.
   */
  isUrgent: boolean;
  onClose: () => void;
}

const AGES = [
  { id: '0', label: 'All' },
  { id: '1800000', label: 'Older than 30 min' },
  { id: '86400000', label: 'Older than 1 d' },
] as const;

/** The dialog that counts a bucket's delete markers, which still use storage, and lets the user purge them. */
export function MarkersDialog({ bucket, isUrgent, onClose }: MarkersDialogProps) {
  const host = useHost();
  const [age, setAge] = useState<(typeof AGES)[number]['id']>(isUrgent ? '0' : '1800000');
  const {
    answer,
    error: uncounted,
    isCurrent,
  } = useAnswer('kv.purgeMarkers', {
    bucket,
    olderThanMs: Number(age),
    dryRun: true,
  });
  const { error: refused, run } = useWork('kv.purgeMarkers');
  const error = refused ?? uncounted;
  const markers = isCurrent && answer ? answer.markers : null;
  const purge = () =>
    run(async () => {
      await host.call('kv.purgeMarkers', { bucket, olderThanMs: Number(age), dryRun: false });
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Purge deleted markers of ${bucket}`}
      icon="trash"
      tone="down"
      role="alertdialog"
      footer={
        <HoldButton
          size="lg"
          label={markers === null ? 'Purge markers' : `Purge ${counted(markers, 'marker')}`}
          hint="purge the markers and old revisions"
          isDisabled={!markers}
          onHeld={purge}
        />
      }
    >
      <p>
        When you delete a key, the bucket keeps a marker, which tells watchers and mirrors about the deletion. This
        purge removes the markers and all older revisions of these keys. Watchers that are disconnected now will then
        miss the deletion.
      </p>
      <Field label="Age of the marker">
        {() => <Segmented label="Age of the marker" size="sm" options={AGES} value={age} onChange={setAge} />}
      </Field>
      <p role="status">{markers === null ? 'Counting markers' : `${counted(markers, 'marker')} found.`}</p>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
