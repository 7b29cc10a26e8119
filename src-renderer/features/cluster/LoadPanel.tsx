import type { CSSProperties } from 'react';
import { takesLoad } from '#features/load/model/takes-load.ts';
import { ActionButton, runAction, useAvailability, useToolsNow, type Action } from '#renderer/actions/index.ts';
import { showLabStates } from '#renderer/features/lab-state/index.ts';
import { pauseLoad, resumeLoad, startLoad, stopLoad } from '#renderer/features/load/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useFirstSteps } from '#renderer/state/first-steps.ts';
import { useShownMoment } from '#renderer/state/now.ts';
import { NEW_STREAM_FOR_TOPOLOGY } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { clock } from '#renderer/ui/times.ts';
import { showFailover } from './failover/index.ts';
import { viewLoad, type LoadView } from './load-view.ts';
import { LoadChart } from './LoadChart.tsx';
import styles from './LoadPanel.module.css';
import type { Box } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface LoadPanelProps {
  box: Box;
  /** The stream of the selected Raft group. It is preselected when the user starts a new publish load. */
  stream: string | null;
  cluster: Pick<Cluster, 'isLive' | 'hasFigures'>;
}

/**
 * The panel with the figures of the publish load, as its client measures them: acks per second, latency, failures and
 * gaps.
 */
export function LoadPanel({ box, stream, cluster: { isLive, hasFigures } }: LoadPanelProps) {
  const load = useTopic(hasFigures ? 'load.status' : null, null);
  const streams = useTopic(hasFigures ? 'stream.list' : null, null);
  const isFailoverOffered = useFirstSteps().includes('failover');
  // Update four times a second only while a load runs, because the length of a publish gap is shown in tenths of a
  // second.
  const now = useShownMoment(load?.at === 'running' ? 250 : 1_000);
  return (
    <section
      className={styles.corner}
      style={{ left: box.x, top: box.y, width: box.width, '--corner-height': `${box.height}px` } as CSSProperties}
      aria-label="Publish load"
      {...pointMark('cluster.load')}
    >
      {!load || load.at === 'idle' ? (
        <>
          <header className={styles.head}>
            <h2>Publish load</h2>
          </header>
          <p className={styles.idle}>{formatIdle(isLive, hasFigures, streams?.length)}</p>
          {isLive && streams?.length === 0 && <EmptyLab withFailover={!isFailoverOffered} />}
          {isLive && (streams?.length ?? 0) > 0 && (
            <div className="chips">
              <ActionButton
                action={startLoad}
                context={{ stream: stream !== null && takesLoad(stream) ? stream : null }}
                size="sm"
              />
              {!isFailoverOffered && <ActionButton action={showFailover} context={null} size="sm" />}
            </div>
          )}
        </>
      ) : (
        <Running
          view={viewLoad(load, load.endedAt ?? now)}
          end={load.endedAt !== null ? clock(load.endedAt) : isLive ? 'now' : clock(now)}
          at={load.at}
          stream={load.plan.stream}
          failure={load.failure}
        />
      )}
    </section>
  );
}

/** The buttons that the load panel shows in a lab without streams. */
function EmptyLab({ withFailover }: { withFailover: boolean }) {
  return (
    <>
      {withFailover && <ActionButton action={showFailover} context={null} variant="primary" words="label" />}
      <div className={styles.others}>
        <Button variant="quiet" size="sm" onPress={() => navigate(NEW_STREAM_FOR_TOPOLOGY)}>
          Create a stream
        </Button>
        <Slot name="steps.more" />
        <ActionButton
          action={{ ...showLabStates, label: 'Ready-made labs' }}
          context={null}
          variant="quiet"
          size="sm"
          words="label"
          withIcon={false}
        />
      </div>
    </>
  );
}

interface RunningProps {
  view: LoadView;
  end: string;
  at: 'running' | 'paused' | 'stopping' | 'ended';
  stream: string;
  failure: string | null;
}

function Running({ view, end, at, stream, failure }: RunningProps) {
  return (
    <>
      <header className={styles.head}>
        <h2>Publish load</h2>
        <span className={styles.subjects} title={view.subjects}>
          {view.subjects}
        </span>
        {at === 'ended' ? (
          <>
            <span className="text-3 fs-11">ended</span>
            <ActionIcon action={startLoad} context={{ stream }} />
          </>
        ) : (
          <span className={cx(styles.buttons, 'press-only')}>
            <ActionIcon action={view.isPaused ? resumeLoad : pauseLoad} context={null} />
            <ActionIcon action={stopLoad} context={null} />
          </span>
        )}
      </header>
      <div className={styles.figures}>
        <Figure value={view.ackedPerSecond} label={`acked msg/s${view.node === null ? '' : ` via ${view.node}`}`} />
        <Figure value={view.p99} label={`ack p99, p50 ${view.p50}`} />
      </div>
      <LoadChart view={view} end={end} />
      <p className={styles.totals}>
        {view.totals.map((total) => (
          <span key={total.label} className={styles[total.tone]}>
            <b>{total.value}</b> {total.label}
          </span>
        ))}
      </p>
      {failure && <p className={styles.failure}>{failure}</p>}
    </>
  );
}

function Figure({ value, label }: { value: string; label: string }) {
  return (
    <div>
      <div className={styles.figure}>{value}</div>
      <div className={styles.caption}>{label}</div>
    </div>
  );
}

function formatIdle(isLive: boolean, hasFigures: boolean, streams: number | undefined): string {
  if (!hasFigures) return 'Not recorded at this moment.';
  if (!isLive) return 'No load ran at this moment.';
  if (streams === 0) return 'A stream and a load show what clients see when a node fails.';
  return 'No load is running. Start one to see what clients see when a node fails.';
}

interface ActionIconProps<C> {
  action: Action<C>;
  context: C;
}

/** A small square icon button for an action. The action's title is its accessible name. */
function ActionIcon<C>({ action, context }: ActionIconProps<C>) {
  const tools = useToolsNow();
  const available = useAvailability(action, context);
  return (
    <IconButton
      icon={action.icon}
      label={action.title(context)}
      size="sm"
      isDisabled={available !== true}
      // Ignore the rejection: `runAction` has already shown the refusal.
      onPress={() => void runAction(action, context, tools()).catch(() => {})}
    />
  );
}
