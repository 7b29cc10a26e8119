import { PositionLine } from '#renderer/features/consumer/index.ts';
import { subjectContextMenu } from '#renderer/features/message/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { consumerPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { dateAndClock } from '#renderer/ui/times.ts';
import { replicasOf } from '../list/replica-roles.ts';
import { ReplicaList } from '../list/ReplicaList.tsx';
import { formatRetention } from '../list/stream-columns.tsx';
import { Transfers } from '../snapshots/Transfers.tsx';
import { CopiesPanel } from './CopiesPanel.tsx';
import { limitUse } from './limit-use.ts';
import { MoveProgress } from './MoveProgress.tsx';
import styles from './Overview.module.css';
import { RegionCopyPanel } from './RegionCopyPanel.tsx';
import { Schedules } from './Schedules.tsx';
import { SubjectCounts } from './SubjectCounts.tsx';
import { useStreamInfo } from './use-stream-info.ts';

/** The maximum number of consumers whose positions are drawn. */
const MAX_LINES = 12;

/**
 * The Overview tab of a stream. It shows the consumers' positions, how much of each limit is used, the replicas and the
 * subjects.
 */
export function Overview({ stream: name }: { stream: string }) {
  const stream = useTopic('stream.list', null)?.find((item) => item.name === name);
  const groups = useTopic('raft.groups', null);
  const consumers = useTopic('consumer.list', { stream: name });
  const now = useNow(1_000);
  const { detail, error } = useStreamInfo(name);
  if (!stream) return null;
  const group = groups?.find((group) => group.id === `stream/${name}`);
  const shown = consumers?.slice(0, MAX_LINES) ?? [];
  return (
    <div className={styles.overview}>
      <MoveProgress stream={name} />
      {error && (
        <div className={styles.wide}>
          <ErrorNote error={error} />
        </div>
      )}
      {shown.length > 0 && (
        <Panel
          title="Consumer positions"
          className={styles.wide}
          end={
            consumers && consumers.length > MAX_LINES
              ? `the worst ${MAX_LINES} of ${count(consumers.length)}`
              : undefined
          }
        >
          <PositionLine
            first={stream.first_seq}
            last={stream.last_seq}
            marks={shown.map((item) => ({
              name: item.name,
              floor: item.figures.ack_floor.stream_seq,
              delivered: item.figures.delivered.stream_seq,
              acks: item.ack_policy !== 'none',
              link: (
                <PathLink to={consumerPath(name, item.name)} className="mono">
                  {item.name}
                </PathLink>
              ),
            }))}
          />
        </Panel>
      )}
      <Panel
        title="Limits"
        end={`${formatRetention(stream.retention)}, ${formatStorage(stream.storage)}, R${stream.num_replicas}`}
      >
        {detail ? (
          <ul className={styles.limits}>
            {limitUse(detail.config, detail.state, now).map((use) => (
              <li key={use.label}>
                <span>{use.label}</span>
                <span className="mono">{use.text}</span>
                {use.share !== null && (
                  <Meter
                    label={use.label}
                    share={use.share}
                    text={use.text}
                    tone={use.share > 0.9 ? 'late' : 'accent'}
                  />
                )}
              </li>
            ))}
          </ul>
        ) : (
          !error && <p className="text-3 fs-12">Waiting for an answer from the leader of {name}.</p>
        )}
      </Panel>
      <Panel
        title="Replicas"
        {...pointMark('stream.replicas')}
        end={group && `${group.quorum.online} of ${group.replicas} up, quorum ${group.quorum.held ? 'held' : 'lost'}`}
      >
        <ReplicaList replicas={replicasOf(stream, groups)} />
      </Panel>
      {detail && (
        <Panel title="Contents">
          <Facts
            rows={[
              ['Subjects', count(detail.state.subjects)],
              ['Deleted messages', count(detail.state.deleted)],
              ['First message', formatMoment(detail.state.first_ts)],
              ['Last message', formatMoment(detail.state.last_ts)],
              ['Created', formatMoment(detail.created)],
            ]}
          />
        </Panel>
      )}
      {detail && (detail.mirror !== null || detail.sources.length > 0) && (
        <CopiesPanel stream={name} isMirror={detail.mirror !== null} />
      )}
      <RegionCopyPanel stream={name} />
      {stream.subjects.length > 1 && (
        <Panel title="Subjects">
          <ul className={styles.subjects}>
            {stream.subjects.map((subject) => (
              <li key={subject} onContextMenu={subjectContextMenu(subject)}>
                <CopyValue value={subject} label="subject" />
              </li>
            ))}
          </ul>
        </Panel>
      )}
      <SubjectCounts stream={stream} />
      {detail?.config.allow_msg_schedules === true && (
        <Schedules stream={name} version={`${stream.last_seq} ${stream.messages}`} />
      )}
      <Transfers stream={name} />
    </div>
  );
}

function formatMoment(text: string): string {
  const at = Date.parse(text);
  return Number.isNaN(at) || at <= 0 ? '–' : dateAndClock(at);
}
