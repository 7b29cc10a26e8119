import type { ErrorData } from '#basics/errors/errors.ts';
import type { LectureRun } from '#features/teaching/model/lecture/lecture.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { lasting } from '#renderer/ui/times.ts';
import { BlockText } from '../../lesson/index.ts';
import { ClassControls } from '../class/ClassControls.tsx';
import { formatMinutes, formatTakes } from '../format.ts';
import { endLecture } from '../lecture-actions.ts';
import styles from './LecturePanel.module.css';

const BEATS = { show: 'Scene', ask: 'Question', act: 'Act', answer: 'Answer', replay: 'Replay' };

/** The speaker's panel: what the next key press does, the elapsed time, and the notes. */
export function LecturePanel({ run }: { run: LectureRun }) {
  const host = useHost();
  const { scenes, index, beats, beat, next, at, scene, failure, work } = run;
  const now = scenes[index];
  if (now === undefined) return null;
  const press = (name: 'lecture.next' | 'lecture.back') => () => void callOrToast(name, host.call(name, null));
  if (at === 'over') {
    return (
      <section className={styles.panel} aria-label="Lecture">
        <h3>The lecture is over</h3>
        <p>The lab is as it was.</p>
        <Button
          variant="primary"
          size="lg"
          onPress={() => void callOrToast('lecture.end', host.call('lecture.end', null))}
        >
          Close the lecture
        </Button>
      </section>
    );
  }
  const doing = work?.actions.find(({ state }) => state === 'running')?.text ?? null;
  return (
    <section className={styles.panel} aria-label="Lecture">
      <h3>
        <SafeText text={now.title} />{' '}
        <span>
          scene {index + 1} of {scenes.length}
        </span>
      </h3>
      <Clock run={run} />
      <ol className={styles.beats} aria-label="Presses of this scene">
        {beats.map((item) => (
          <li key={item} aria-current={item === beat ? 'step' : undefined} className={cx(item === beat && styles.now)}>
            {BEATS[item]}
          </li>
        ))}
      </ol>
      <Button
        variant="primary"
        size="lg"
        trailing="chevron-right"
        isDisabled={next.reason !== null}
        onPress={press('lecture.next')}
      >
        {next.title}
      </Button>
      <p className="text-2 fs-12" role="status">
        {next.reason === null
          ? now.takes === null
            ? 'This scene was not tried on this machine yet.'
            : `The lab needs ${formatTakes(now.takes)} for this scene here.`
          : `${next.reason}${doing === null ? '' : `: ${doing}`}.`}
      </p>
      {failure && <ErrorNote error={failure as ErrorData} />}
      <div className="chips">
        <Button size="sm" icon="restart" onPress={press('lecture.back')}>
          {beat === 'show' && index > 0 ? 'Scene before' : 'Begin again'}
        </Button>
        <Select
          label="Go to a scene"
          size="sm"
          placeholder="Go to…"
          options={scenes.map(({ id, title }, sceneIndex) => ({ id, label: `${sceneIndex + 1}. ${title}` }))}
          value={null}
          onChange={(id) => void callOrToast('lecture.goTo', host.call('lecture.goTo', { scene: id }))}
          className={styles.goTo}
        />
        <ActionButton action={endLecture} context={null} size="sm" words="label" />
      </div>
      <div className={styles.part}>
        <ClassControls />
      </div>
      <div className={cx(styles.part, 'prose fs-15')}>
        {scene.notes.length > 0 ? (
          <BlockText blocks={scene.notes} />
        ) : (
          <p className="text-3">This scene has no notes.</p>
        )}
      </div>
    </section>
  );
}

/** Shows the lecture's elapsed and planned time, and when the current scene is planned to end. */
function Clock({ run: { startedAt, scenes, index } }: { run: LectureRun }) {
  const now = useNow();
  const planned = (until: number) => scenes.slice(0, until).reduce((sum, { minutes }) => sum + minutes, 0);
  return (
    <p className="text-2 fs-12">
      <b className="tabular">{lasting(Math.max(0, now - startedAt))}</b> of {formatMinutes(planned(scenes.length))}.
      This scene ends at {formatMinutes(planned(index + 1))}.
    </p>
  );
}
