import type { ComponentType } from 'react';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { ConsumersOfStream } from '#renderer/features/consumer/index.ts';
import { MessagesTab } from '#renderer/features/message/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { historyLink, streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { StatStrip } from '#renderer/ui/StatStrip.tsx';
import { NoStreamList } from '../list/NoStreamList.tsx';
import { replicasOf } from '../list/replica-roles.ts';
import { Overview } from './Overview.tsx';
import { StreamConfigTab } from './StreamConfigTab.tsx';
import styles from './StreamDetail.module.css';
import { StreamMenu } from './StreamMenu.tsx';
import { useRate } from './use-rate.ts';

/** One tab of a stream's screen. Its content fills the space below the stream's title bar and figures. */
interface StreamTab {
  /** The tab's segment in the URL, after the stream's name. */
  id: string;
  label: string;
  count?: (stream: StreamSummary) => number;
  /** The tab's content. Its `rest` prop has the URL path segments after the tab's `id`. */
  component: ComponentType<{ stream: string; rest: readonly string[] }>;
}

/** The tabs of a stream's screen, from left to right. To add a tab, add a row here. */
const streamTabs: readonly StreamTab[] = [
  { id: 'overview', label: 'Overview', component: Overview },
  { id: 'messages', label: 'Messages', component: MessagesTab },
  { id: 'consumers', label: 'Consumers', count: (stream) => stream.consumers, component: ConsumersOfStream },
  { id: 'config', label: 'Config', component: StreamConfigTab },
];

interface StreamDetailProps {
  name: string;
  /**
   * The URL segments after the stream's name: the tab's id, then any segments for that tab, such as a message's
   * sequence.
   */
  route: readonly string[];
}

/** The screen of one stream: a title bar with tabs and actions, the stream's figures, and the current tab. */
export function StreamDetail({ name, route }: StreamDetailProps) {
  const streams = useTopic('stream.list', null);
  const groups = useTopic('raft.groups', null);
  const stream = streams?.find((stream) => stream.name === name);
  const rate = useRate(stream?.last_seq);
  const tab = streamTabs.find((tab) => tab.id === route[0]) ?? streamTabs[0];
  return (
    <div className="fill-column">
      <ScreenBar
        crumb={
          <>
            <PathLink to={streamPath(name)} className="text-3">
              Streams
            </PathLink>
            <Icon name="chevron-right" size={14} />
          </>
        }
        title={name}
        actions={stream && <StreamMenu stream={stream} />}
      >
        <span className={styles.plates}>
          {stream &&
            replicasOf(stream, groups).map(({ node, role }) => (
              <Plate key={node} name={node} role={role} size="sm" withIcon />
            ))}
        </span>
        <BarLinks
          label={`Views of ${name}`}
          onGo={navigate}
          links={[
            ...streamTabs.map((streamTab) => ({
              to: streamPath(name, streamTab.id),
              label: streamTab.label,
              count: stream && streamTab.count?.(stream),
              isCurrent: streamTab === tab,
              'data-point': `stream.${streamTab.id}`,
            })),
            ...historyLink(streamGroupId(name)),
          ]}
        />
      </ScreenBar>
      {stream && (
        <StatStrip
          label={`Figures of ${name}`}
          items={[
            ['Messages', count(stream.messages)],
            ['Stored', bytes(stream.bytes)],
            ['First seq', count(stream.first_seq)],
            ['Last seq', count(stream.last_seq)],
            ['In', rate === null ? '–' : `${count(Math.round(rate))} msg/s`],
            stream.subjects.length > 0 && ['Subjects', stream.subjects.join('  ')],
          ]}
        />
      )}
      {streams && !stream && (
        <div className="alone">
          <EmptyState
            icon="streams"
            title={`There is no stream ${name}`}
            actions={<Button onPress={() => navigate('/streams')}>Show all streams</Button>}
          >
            Somebody deleted it, or nobody has created it yet.
          </EmptyState>
        </div>
      )}
      {!streams && <NoStreamList stream={name} />}
      {stream && tab && (
        <div className="fill-row">
          <tab.component stream={name} rest={route.slice(1)} />
        </div>
      )}
    </div>
  );
}
