import { useState } from 'react';
import type { LectureSummary, LectureTrial } from '#features/teaching/model/lecture/lecture.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { FileButtons } from '#renderer/features/files/FileButtons.tsx';
import { useFileText } from '#renderer/features/files/use-file-text.ts';
import { YamlEditor } from '#renderer/features/files/YamlEditor.tsx';
import { useCall, useHost } from '#renderer/host/index.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { useWorld } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { confirmNodeStops } from '../../confirm-node-stops.ts';
import { formatMinutes } from '../format.ts';
import { onLecture, startLecture, whyNot } from '../lecture-actions.ts';
import { LECTURES, pathOfLecture } from '../lecture-path.ts';
import { copyOf, idIn } from './lecture-text.ts';
import styles from './LecturesScreen.module.css';
import { SceneTable } from './SceneTable.tsx';

/** How many times a trial run of a lecture plays each scene. Playing it twice shows how much its duration varies. */
const ROUNDS = 2;

interface LectureDetailProps {
  lecture: LectureSummary;
  taken: ReadonlySet<string>;
}

/** Shows one lecture. The user can present it, make a trial run on this machine, or edit its file. */
export function LectureDetail({ lecture, taken }: LectureDetailProps) {
  const host = useHost();
  const world = useWorld();
  const trial = useCall('lecture.try');
  const [found, setFound] = useState<LectureTrial | null>(null);
  const [isEditing, setEditing] = useState(lecture.problems.length > 0);
  const { id, file, title, summary, minutes, scenes, states, stops, problems } = lecture;
  const open = world.topic('lecture.run');
  const isTried = trial.isBusy || (open?.isTrial === true && open.id === id);
  const canTry = whyNot(problems.length, world);
  const tryAll = async () => {
    setFound(null);
    const answer = await trial.call({ id, scene: null, rounds: ROUNDS });
    if (answer) setFound(answer);
  };
  // Do not await the trial, which takes minutes, so that the confirmation dialog closes at once.
  const askAndTry = () =>
    confirmNodeStops(host, { what: 'lecture', title: 'Try it', stops }, async () => void tryAll());
  const download = async () => {
    const { text } = await host.call('lecture.read', { file });
    void saveFile(file, text);
  };
  return (
    <section className="fill-column" aria-label={title}>
      <header className={styles.head}>
        <h2>
          <SafeText text={title} />
        </h2>
        <p className="text-2">
          <SafeText text={summary} />
        </p>
        <div className="chips">
          {open?.id === id && !open.isTrial ? (
            <Button icon="projector" variant="primary" onPress={() => usePresenter.getState().present(true)}>
              Show the presenter panel
            </Button>
          ) : (
            <ActionButton action={startLecture} context={onLecture(lecture)} variant="primary" words="label" />
          )}
          {/* One button both starts and stops the trial run, so that it keeps the focus. */}
          <span title={isTried || canTry === true ? undefined : canTry}>
            <Button
              icon={isTried ? 'stop' : 'check'}
              isDisabled={!isTried && canTry !== true}
              onPress={() => void (isTried ? callOrToast('lecture.end', host.call('lecture.end', null)) : askAndTry())}
            >
              {isTried ? 'Stop the trial' : 'Try it on this machine'}
            </Button>
          </span>
          <Button icon="edit" aria-pressed={isEditing} onPress={() => setEditing(!isEditing)}>
            {isEditing ? 'Show the scenes' : 'Edit the text'}
          </Button>
          <Button icon="download" onPress={() => void callOrToast('lecture.read', download())}>
            Save {file}
          </Button>
        </div>
        {trial.error && <ErrorNote error={trial.error} />}
        {states.length > 0 && (
          <Note kind="late">
            This file does not contain the saved lab states {states.join(', ')}. On another machine the lecture needs
            states with these names.
          </Note>
        )}
      </header>
      {isEditing ? (
        <LectureText lecture={lecture} taken={taken} />
      ) : (
        <>
          <SceneTable lecture={lecture} run={open ?? null} trial={found} />
          <p className="band text-3 fs-12">
            {formatMinutes(minutes)} in {counted(scenes.length, 'scene')}. The times of this machine come from trials
            and lectures.
          </p>
        </>
      )}
    </section>
  );
}

function LectureText({ lecture, taken }: LectureDetailProps) {
  const host = useHost();
  const { id, file, from } = lecture;
  const shown = useFileText({
    path: pathOfLecture(id),
    entry: lecture,
    read: () => host.call('lecture.read', { file }),
    check: (text) => host.call('lecture.check', { text }),
  });
  const { text, problems, isChecking, error, change } = shown;
  const isOwn = from === 'workspace';
  const save = async (now: string) => {
    // Overwrite only if the id in the text is unchanged. A changed id could belong to another lecture, which must not
    // be replaced.
    const replace = isOwn && (idIn(now) ?? id) === id;
    const answer = await host.call('lecture.save', { text: isOwn ? now : copyOf(now, taken), replace });
    return answer.at === 'kept' ? { file: answer.file, path: pathOfLecture(answer.id) } : null;
  };
  const remove = () => host.call('lecture.remove', { file });
  return (
    <>
      <div className={styles.tools}>
        <span className="text-2 fs-12">
          {isOwn ? 'Your own file.' : 'It comes with Jetlab. You can save your changes as a copy.'}
        </span>
        <FileButtons
          entry={lecture}
          text={shown}
          canSave={!problems?.length}
          save={save}
          remove={remove}
          list={LECTURES}
        />
      </div>
      {error && <ErrorNote error={error} />}
      {text !== null && (
        <YamlEditor
          label={`Text of ${file}`}
          text={text}
          onChange={change}
          problems={problems}
          isChecking={isChecking}
        />
      )}
    </>
  );
}
