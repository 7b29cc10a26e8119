import { usePointed } from '#renderer/features/cluster/point/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { usePath } from '#renderer/state/route.ts';
import { lazyPart, WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { LectureCard, SceneFigures, showsFigures, useSceneView } from '../lecture/index.ts';
import { useRootMark } from '../use-root-mark.ts';
import { Blank } from './Blank.tsx';
import { useClicker } from './use-clicker.ts';
import { useLead } from './use-lead.ts';
import { useSpotlight } from './use-spotlight.ts';

const PresenterPanel = lazyPart(async () => (await import('./PresenterPanel.tsx')).PresenterPanel);

/**
 * Renders the presenter's panel, and keeps the audience windows in sync with this one. Without a second display, it
 * also shows the audience's card for the lecture's scene.
 */
export function PresenterDock() {
  const isProjector = useTopic('settings.value', null)?.projector ?? false;
  const isPresenting = usePresenter((state) => state.isPresenting);
  const { audience } = useLead();
  const lecture = useSceneView(isPresenting || isProjector);
  const isLecturing = lecture !== null && !lecture.isTrial;
  const showsScene = isLecturing && lecture.at !== 'over' && isProjector && !isPresenting;
  const hasFigures = showsFigures(lecture, usePath());
  useClicker(isProjector || isPresenting || isLecturing, isPresenting);
  useSpotlight();
  useRootMark('data-audience', showsScene);
  // On a projector, hide the timeline during a lecture's scene, and during a lesson step that does not highlight the
  // timeline. The timeline's text is too small for a projector, and it takes space from the topology view.
  const isLesson = (useTopic('lesson.run', null) ?? null) !== null;
  const needsTimeline = usePointed((state) => state.point === 'timeline');
  const isLive = useMoment((state) => state.moment.at === 'live');
  useRootMark(
    'data-without-timeline',
    showsScene || (isLesson && isProjector && !isPresenting && isLive && !needsTimeline),
  );
  return (
    <>
      <WhenLoaded>{showsScene && hasFigures && <SceneFigures run={lecture} />}</WhenLoaded>
      {/* Do not blank a presenting window: the presenter uses its panel, which the audience does not see. */}
      {!isPresenting && <Blank says />}
      {/* Without a second display, the audience sees this window. */}
      {showsScene && (
        <WhenLoaded>
          <LectureCard hasFigures={!hasFigures} />
        </WhenLoaded>
      )}
      {isPresenting && (
        <WhenLoaded>
          <PresenterPanel audience={audience} />
        </WhenLoaded>
      )}
    </>
  );
}
