import type { ErrorData } from '#basics/errors/errors.ts';
import { type PointName } from '#features/cluster/model/points.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf, roleIn } from '#features/teaching/model/lesson/points.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { KIND_LABELS } from '../format.ts';
import { showPoint } from '../lesson-actions.ts';
import { BlockText } from './BlockText.tsx';
import { PredictionForm } from './PredictionForm.tsx';
import { Results, StepFigures } from './Results.tsx';
import styles from './StepBody.module.css';
import { WorkList } from './WorkList.tsx';

interface StepBodyProps {
  run: LessonRun;
  places: LessonRun['places'];
  /** The element that currently has the highlight ring; `null` if none is on screen. */
  ringed: PointName | null;
}

/** One step: its text, its task, and the results that Jetlab has observed. */
export function StepBody({ run, places, ringed }: StepBodyProps) {
  const { step } = run;
  const { word, icon } = KIND_LABELS[step.kind];
  return (
    <div className={styles.body} tabIndex={-1}>
      <p className={styles.kind}>
        <Icon name={icon} size={12} />
        {word}
      </p>
      <h3 className={styles.title} tabIndex={-1} data-step-title="">
        <SafeText text={step.title} />
      </h3>
      <BlockText blocks={step.text} />
      {step.point !== null && !(step.kind === 'do' && step.doneBy !== null) && (
        <PointLine point={step.point} places={places} ringed={ringed} />
      )}
      {step.prediction && <PredictionForm step={step.id} prediction={step.prediction} />}
      <StepFigures figures={step.figures} />
      {(step.forMe?.state === 'running' || step.forMe?.state === 'failed') && <WorkList actions={step.forMe.actions} />}
      {step.forMe?.failure && <ErrorNote error={step.forMe.failure as ErrorData} />}
      <Results rows={step.rows} />
    </div>
  );
}

/** Names the element that the step highlights, with a button that navigates to it. */
function PointLine({ point, places, ringed }: Omit<StepBodyProps, 'run'> & { point: PointName }) {
  const isElsewhere = ringed !== null && ringed.startsWith('rail.') && ringed !== point;
  const role = roleIn(point);
  const who = role && places[role];
  return (
    <p className={styles.point}>
      <Icon name="target" size={14} />
      <span>
        {isElsewhere ? 'On another screen: ' : ringed === null ? 'Not in view: ' : 'Marked on this screen: '}
        {pointOf(point).words}
        {who && ` (${who})`}.
      </span>
      <ActionButton action={showPoint} context={null} size="sm" words="label" withIcon={false} />
    </p>
  );
}
