import { useState } from 'react';
import type { Recording } from '#features/recording/model/recording.ts';
import { useLiveHost } from '#renderer/host/index.ts';
import { closeReplay, useReplay } from '#renderer/state/replay.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { chooseDestination, showSaved } from '#renderer/ui/save-file.ts';
import { clock, dateAndClock, lasting } from '#renderer/ui/times.ts';
import { MarkList } from './MarkList.tsx';
import { NameEdit } from './NameEdit.tsx';
import styles from './RecordingsDialog.module.css';

const ORIGINS: Record<Recording['origin'], string> = {
  live: 'Recorded here',
  imported: 'From a file',
  experiment: 'From a report',
};

/**
 * Describes a recording's origin, period, length and size: "Recorded here, 2026-11-21 14:30:02 to 14:41:10, 11 min, 1.2
 * MB".
 */
function formatRecording(recording: Recording): string {
  const { origin, state, from, to } = recording;
  const until = state === 'recording' ? 'now' : clock(to);
  const what = state === 'recording' ? 'Being recorded' : ORIGINS[origin];
  return `${what}, ${dateAndClock(from)} to ${until}, ${lasting(to - from)}, ${bytes(recording.bytes)}`;
}

/** Returns a warning for each kind of data that is missing from a recording; usually none. */
function formatMissing({ state, dropped, trouble }: Recording): string[] {
  return [
    ...(dropped
      ? [
          `Jetlab deleted everything before ${dateAndClock(dropped.before)}, because the session was longer than the limit.`,
        ]
      : []),
    ...(state === 'cut' ? ['Jetlab ended unexpectedly. The recording stops there.'] : []),
    ...(trouble === null ? [] : [`The recording has stopped: ${trouble}`]),
  ];
}

interface RecordingRowProps {
  recording: Recording;
  /** Runs a call to the host. If the call fails, the Recordings dialog shows the error. */
  attempt: (run: () => Promise<unknown>) => Promise<unknown>;
  onShow: (at?: number) => void;
}

export function RecordingRow({ recording, attempt, onShow }: RecordingRowProps) {
  const host = useLiveHost();
  const [isRenaming, setRenaming] = useState(false);
  const { id } = recording;
  const save = () =>
    attempt(async () => {
      const to = await chooseDestination(`${recording.name}.jetlab-replay`);
      if (to) showSaved((await host.call('recording.save', { recording: id, ...to })).path);
    });
  const remove = async () => {
    if (useReplay.getState().opened?.id === id) closeReplay();
    await attempt(() => host.call('recording.remove', { recording: id }));
  };
  return (
    <li className={styles.row}>
      {isRenaming ? (
        <NameEdit
          label="Name of the recording"
          name={recording.name}
          onClose={() => setRenaming(false)}
          onSave={(name) => attempt(() => host.call('recording.rename', { recording: id, name }))}
        />
      ) : (
        <h3 className={styles.name}>{recording.name}</h3>
      )}
      <p className={styles.words}>{formatRecording(recording)}</p>
      {formatMissing(recording).map((words) => (
        <p key={words} className={styles.missing}>
          {words}
        </p>
      ))}
      <MarkList recording={recording} attempt={attempt} onShow={onShow} />
      <div className={styles.actions} role="group" aria-label={recording.name}>
        <Button size="sm" icon="play" onPress={() => onShow()}>
          Show
        </Button>
        <Button size="sm" icon="download" onPress={() => void save()}>
          Save to a file
        </Button>
        <Button size="sm" icon="edit" onPress={() => setRenaming(true)}>
          Rename
        </Button>
        <Checkbox
          isOn={recording.kept}
          onChange={(kept) => void attempt(() => host.call('recording.keep', { recording: id, kept }))}
        >
          Keep
        </Checkbox>
        <HoldButton
          size="sm"
          appearance="plain"
          label="Remove"
          hint={`remove ${recording.name}`}
          isDisabled={recording.state === 'recording'}
          onHeld={remove}
          className="end"
        />
      </div>
    </li>
  );
}
