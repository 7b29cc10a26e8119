import type { ComponentType } from 'react';
import { TimelineDock } from '#renderer/features/timeline/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { usePath } from '#renderer/state/route.ts';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { useSize } from '#renderer/ui/use-size.ts';
import { LectureCard, SceneFigures, showsFigures } from '../lecture/index.ts';
import { useRootMark } from '../use-root-mark.ts';
import { Blank } from './Blank.tsx';
import { CaptionRow } from './Caption.tsx';
import styles from './Presenter.module.css';
import { useAudienceClicker } from './use-clicker.ts';
import { useFollow } from './use-follow.ts';
import { useSpotlight } from './use-spotlight.ts';

/**
 * The unscaled size of the audience's view. Projector mode scales it up to 1280 × 720. A larger window shows the same
 * picture enlarged, like a slide.
 */
const SLIDE = { width: 1_024, height: 576 };

/**
 * The window that the audience sees. It mirrors the presenter's screen, with the lecture's current scene and a caption,
 * and has no controls.
 */
export function Audience({ screen: Screen, title }: { screen: ComponentType; title: string }) {
  const following = useFollow();
  const run = useTopic('lecture.run', null) ?? null;
  const hasFigures = showsFigures(run, usePath());
  const [ref, { width, height }] = useSize<HTMLDivElement>();
  useSpotlight();
  useAudienceClicker(following !== 'nobody');
  useRootMark('data-audience', true);
  return (
    <div ref={ref} className={styles.window}>
      <div className={styles.audience} style={{ zoom: Math.min(width / SLIDE.width, height / SLIDE.height) || 1 }}>
        <main className="fill-row" aria-label={title} inert>
          <WhenLoaded>{run && hasFigures ? <SceneFigures run={run} /> : <Screen />}</WhenLoaded>
          <WhenLoaded>
            <LectureCard hasFigures={!hasFigures} />
          </WhenLoaded>
        </main>
        {following === 'same' ? (
          <CaptionRow />
        ) : (
          <p className={styles.captionRow}>
            {following === 'nobody' ? 'Waiting for the presenter’s window.' : 'Opening the presenter’s recording.'}
          </p>
        )}
        {/* Mount the timeline hidden: it is too small for a projector, but it loads the events for the captions. */}
        <div hidden>
          <TimelineDock transport={null} />
        </div>
        <Blank says={false} />
      </div>
    </div>
  );
}
