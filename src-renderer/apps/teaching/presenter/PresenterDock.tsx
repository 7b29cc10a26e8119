import { lazy, Suspense } from 'react';
import { useTopic } from '../../../host/index.ts';
import { usePresenter } from '../../../state/presenter.ts';
import { LectureCard, useLectureStage } from '../lecture/index.ts';
import { useRootMark } from '../use-root-mark.ts';
import { Blank } from './Blank.tsx';
import { useClicker } from './use-clicker.ts';
import { useLead } from './use-lead.ts';
import { useSpotlight } from './use-spotlight.ts';

const PresenterPanel = lazy(async () => ({ default: (await import('./PresenterPanel.tsx')).PresenterPanel }));

/** The presenter panel, the scene where this is the only screen, and the link to the audience windows. */
export function PresenterDock() {
  const isProjector = useTopic('settings.value', null)?.projector ?? false;
  const isPresenting = usePresenter((state) => state.isPresenting);
  const { audience } = useLead();
  const lecture = useLectureStage(isPresenting || isProjector);
  const isTalk = lecture !== null && !lecture.isTrial;
  const showsScene = isTalk && lecture.at !== 'over' && isProjector && !isPresenting;
  useClicker(isProjector || isPresenting || isTalk, isPresenting);
  useSpotlight();
  useRootMark('data-audience', showsScene);
  return (
    <>
      {/* The presenter can use a panel next to the stage, which the audience does not see. */}
      {!isPresenting && <Blank says />}
      {/* Without a second screen, the room sees this window. */}
      {showsScene && (
        <Suspense fallback={null}>
          <LectureCard hasFigures />
        </Suspense>
      )}
      {isPresenting && (
        <Suspense fallback={null}>
          <PresenterPanel audience={audience} />
        </Suspense>
      )}
    </>
  );
}
