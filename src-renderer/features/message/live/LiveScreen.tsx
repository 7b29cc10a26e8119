import { useState } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { useIsDocked } from '#renderer/ui/use-is-docked.ts';
import { usePublish } from '../publish/publish-store.ts';
import { useLive } from './live-store.ts';
import { LiveEmpty } from './LiveEmpty.tsx';
import { LiveFigures } from './LiveFigures.tsx';
import { LiveFilterBar } from './LiveFilterBar.tsx';
import { LiveInspector } from './LiveInspector.tsx';
import { LiveList } from './LiveList.tsx';
import styles from './LiveScreen.module.css';
import { LiveTabs } from './LiveTabs.tsx';
import { SourceBar } from './SourceBar.tsx';
import { useLiveSession } from './use-live-session.ts';

/** Shows new messages of any subject or stream, with rates, requests and queue groups. */
export function LiveScreen() {
  const live = useLiveSession();
  const { id, ended, selected } = useLive();
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const isDocked = useIsDocked();
  const [isAskedFor, setAskedFor] = useState(false);
  const isPublishing = usePublish((state) => state.isOpen);
  // In a narrow window or beside the Publish drawer, the inspector takes the room of the payloads. So it then opens
  // only if the user asks for it or selects a message.
  const showsInspector = isInspectorOpen && ((isDocked && !isPublishing) || isAskedFor || selected !== null);
  const showInspector = () => {
    setAskedFor(true);
    useView.getState().showInspector(true);
  };
  const phase = useTopic('lab.snapshot', null)?.phase;
  const [isFollowing, setFollowing] = useState(true);
  const { status } = live;
  const outage = status?.outages.at(-1);
  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          title="Live"
          actions={
            status && (
              <>
                {!showsInspector && <Button onPress={showInspector}>Details</Button>}
                <Button
                  icon={status.isPaused ? 'play' : 'pause'}
                  onPress={() => live.pause(!status.isPaused)}
                  aria-pressed={status.isPaused}
                >
                  {status.isPaused ? 'Resume' : 'Pause'}
                </Button>
                <Button icon="close" onPress={live.clear} isDisabled={status.kept === 0}>
                  Clear
                </Button>
                <Button icon="stop" onPress={live.close}>
                  End
                </Button>
              </>
            )
          }
        >
          <LiveTabs current="messages" />
        </ScreenBar>
        <SourceBar live={live} />
        {status && <LiveFigures status={status} />}
        {outage?.endedAt === null && (
          <div className={styles.note}>
            <Note kind="late" title="The connection is lost" role="status">
              Jetlab does not receive or count messages now. It continues when a node answers.
            </Note>
          </div>
        )}
        {id === null && <LiveEmpty onTail={live.add} ended={ended} isUp={phase === 'ready' || phase === 'degraded'} />}
        {status && (
          <>
            <LiveFilterBar status={status} onFilter={live.filter} isFollowing={isFollowing} onFollow={setFollowing} />
            <LiveList status={status} isFollowing={isFollowing} onFollow={setFollowing} />
          </>
        )}
      </div>
      {status && showsInspector && <LiveInspector status={status} onWatchReplies={live.watchReplies} />}
    </div>
  );
}
