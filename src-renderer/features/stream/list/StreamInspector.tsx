import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { LoadButton } from '#renderer/features/load/index.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count, limitBytes } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { dateAndClock } from '#renderer/ui/times.ts';
import { deleteStream, openStream } from '../stream-actions.tsx';
import { replicasOf } from './replica-roles.ts';
import { ReplicaList } from './ReplicaList.tsx';
import { formatAge, formatRetention } from './stream-columns.tsx';
import styles from './StreamInspector.module.css';

interface StreamInspectorProps {
  name: string;
  /** The stream's entry in the stream list; `undefined` if the list has no stream of that name. */
  stream: StreamSummary | undefined;
  groups: readonly RaftGroup[] | undefined;
  onClose: () => void;
}

/** The side panel for the stream selected in the list, with its contents, replicas, limits and actions. */
export function StreamInspector({ name, stream, groups, onClose }: StreamInspectorProps) {
  return (
    <Inspector
      label={`Stream ${name}`}
      onClose={onClose}
      head={
        <>
          <Icon name="streams" />
          <h2 className="mono">{name}</h2>
        </>
      }
    >
      {stream ? <Details stream={stream} groups={groups} /> : <Gone name={name} />}
    </Inspector>
  );
}

function Gone({ name }: { name: string }) {
  return (
    <Section>
      <EmptyState icon="streams" title={`There is no stream ${name}`}>
        Somebody deleted it, or nobody has created it yet.
      </EmptyState>
    </Section>
  );
}

function Details({ stream, groups }: { stream: StreamSummary; groups: readonly RaftGroup[] | undefined }) {
  const group = groups?.find((group) => group.id === `stream/${stream.name}`);
  return (
    <>
      <Section>
        <div className={styles.actions}>
          <ActionButton action={openStream} context={{ stream: stream.name }} words="label" withIcon={false} />
          <ActionButton
            action={diagnose}
            context={{ kind: 'stream', stream: stream.name }}
            words="label"
            withIcon={false}
          />
          <LoadButton stream={stream.name} />
          <ActionButton action={deleteStream} context={{ stream: stream.name }} words="label" />
        </div>
      </Section>
      <Section title="Contents">
        <Facts
          rows={[
            [
              'Messages',
              <CopyValue key="m" value={String(stream.messages)}>
                {count(stream.messages)}
              </CopyValue>,
            ],
            [
              'Bytes',
              <CopyValue key="b" value={String(stream.bytes)}>
                {bytes(stream.bytes)}
              </CopyValue>,
            ],
            [
              'First seq',
              <CopyValue key="f" value={String(stream.first_seq)}>
                {count(stream.first_seq)}
              </CopyValue>,
            ],
            [
              'Last seq',
              <CopyValue key="l" value={String(stream.last_seq)}>
                {count(stream.last_seq)}
              </CopyValue>,
            ],
            ['Consumers', count(stream.consumers)],
          ]}
        />
      </Section>
      <Section title="Subjects">
        <ul className={styles.subjects}>
          {stream.subjects.map((subject) => (
            <li key={subject}>
              <CopyValue value={subject} label="subject" />
            </li>
          ))}
        </ul>
      </Section>
      <Section
        title="Replicas"
        end={
          group && (
            <span className={group.quorum.held ? undefined : 'text-down'}>
              {group.quorum.online} of {group.replicas} up, quorum {group.quorum.held ? 'held' : 'lost'}
            </span>
          )
        }
      >
        <ReplicaList replicas={replicasOf(stream, groups)} />
      </Section>
      <Section title="Limits">
        <Facts
          rows={[
            ['Retention', formatRetention(stream.retention)],
            ['Storage', formatStorage(stream.storage)],
            ['Replicas', `R${stream.num_replicas}`],
            ['Max age', formatAge(stream.max_age)],
            ['Max bytes', limitBytes(stream.max_bytes)],
            ['Created', formatCreated(stream.created)],
          ]}
        />
      </Section>
    </>
  );
}

function formatCreated(created: string): string {
  const at = Date.parse(created);
  return Number.isNaN(at) ? created : dateAndClock(at);
}
