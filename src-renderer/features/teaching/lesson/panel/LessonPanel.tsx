import { useCallback, useEffect, useRef, useState } from 'react';
import type { PointName } from '#features/cluster/model/points.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { groupId } from '#features/teaching/model/lesson/names.ts';
import { runAction, shownKeys, useToolsNow } from '#renderer/actions/index.ts';
import { PointRing } from '#renderer/features/cluster/point/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { useView } from '#renderer/state/view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { useRootMark } from '../../use-root-mark.ts';
import { resolvedPoint, stepSentence, pointsLeadingTo } from '../format.ts';
import { foldPanel } from '../lesson-actions.ts';
import { heldPlaces, useLessonView } from '../lesson-view.ts';
import { useStepScreen } from '../point/use-step-screen.ts';
import { LabWork } from './LabWork.tsx';
import { LeaveButton } from './LeaveButton.tsx';
import styles from './LessonPanel.module.css';
import { StepBody } from './StepBody.tsx';
import { StepFoot } from './StepFoot.tsx';
import { StepMarks } from './StepMarks.tsx';
import { useLessonNews } from './use-lesson-news.ts';
import { WidthHandle } from './WidthHandle.tsx';

/**
 * The panel of the open lesson, shown next to the normal screens. It shows the current step, and draws a ring around
 * the control that the step refers to.
 */
export function LessonPanel({ run }: { run: LessonRun }) {
  const { isFolded, width, held, hold } = useLessonView();
  useEffect(() => hold(run), [run, hold]);
  const places = heldPlaces(run, held);
  const panel = useRef<HTMLElement>(null);
  const [ringed, setRinged] = useState<PointName | null>(null);
  const take = useCallback((point: PointName | null) => setRinged(point), []);
  useLessonNews(run, panel);
  useClassroom(!isFolded);
  useOwnGroup(run);
  useStepScreen(run);
  const asked = pointed(run);
  const point = asked === null ? null : resolvedPoint(asked, places);
  return (
    <>
      <aside
        ref={panel}
        className={cx(styles.panel, isFolded && styles.folded)}
        style={isFolded ? undefined : { width }}
        aria-label={`Lesson: ${run.title}`}
        data-region="lesson"
      >
        {isFolded ? (
          <Folded run={run} />
        ) : (
          <>
            <header className={styles.head}>
              <Icon name="book" size={16} />
              <h2 className="ellipsis" title={run.title}>
                <SafeText text={run.title} />
              </h2>
              <span className={styles.buttons}>
                <LeaveButton run={run} />
                <FoldButton />
              </span>
            </header>
            <StepMarks run={run} />
            {run.at === 'step' ? (
              <>
                <StepBody key={run.step.id} run={run} places={places} ringed={ringed} />
                <StepFoot run={run} />
              </>
            ) : (
              <LabWork run={run} />
            )}
            <WidthHandle />
          </>
        )}
      </aside>
      {point !== null && (
        <WhenLoaded>
          <PointRing points={pointsLeadingTo(point)} label={`Step ${run.index + 1}`} onTaken={take} />
        </WhenLoaded>
      )}
    </>
  );
}

/** Returns the element that the current step highlights; `null` once the step is done. */
function pointed({ at, step }: LessonRun): PointName | null {
  const isDone = step.kind === 'do' && step.doneBy !== null;
  return at === 'step' && !isDone ? step.point : null;
}

function Folded({ run }: { run: LessonRun }) {
  return (
    <>
      <FoldButton />
      <span className="text-2 fs-12 tabular" title={stepSentence(run)}>
        {run.index + 1}/{run.steps.length}
      </span>
      <Icon name="book" size={16} label={run.title} />
    </>
  );
}

function FoldButton() {
  const tools = useToolsNow();
  const isFolded = useLessonView((view) => view.isFolded);
  return (
    <IconButton
      icon={isFolded ? 'chevron-right' : 'chevron-left'}
      label={isFolded ? 'Expand the lesson panel' : 'Collapse the lesson panel'}
      keys={foldPanel.keys && shownKeys(foldPanel.keys)}
      aria-expanded={!isFolded}
      onPress={() => void runAction(foldPanel, null, tools()).catch(() => {})}
    />
  );
}

/**
 * The window width in px below which the lesson panel and an inspector together would cover the screen between them.
 * Same value as in Inspector.module.css.
 */
const MIN_WIDTH_FOR_BOTH = 1640;

/**
 * In a narrow window, closes the inspector when the lesson panel opens, and reopens it when the panel closes. With both
 * open, there would be no room for the main screen.
 */
function useClassroom(isOpen: boolean): void {
  useRootMark('data-narrowed', isOpen);
  useEffect(() => {
    if (!isOpen) return undefined;
    const { isInspectorOpen, showInspector } = useView.getState();
    const putAway = isInspectorOpen && innerWidth < MIN_WIDTH_FOR_BOTH;
    if (putAway) showInspector(false);
    return () => {
      if (putAway) showInspector(true);
    };
  }, [isOpen]);
}

/**
 * Makes the topology view show the Raft roles for the lesson's stream, and restores the previously selected group
 * afterwards.
 */
function useOwnGroup({ places: { stream, bucket } }: LessonRun): void {
  const group = groupId(stream ?? (bucket === null ? 'meta' : `KV_${bucket}`));
  useEffect(() => {
    const before = useClusterView.getState().group;
    useClusterView.setState({ group });
    return () => useClusterView.setState({ group: before });
  }, [group]);
}
