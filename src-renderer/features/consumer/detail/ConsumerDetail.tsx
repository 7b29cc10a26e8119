import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { ActionButton, ActionMenu } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { consumerPath, historyLink, streamPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { deleteConsumer, editConsumer, pauseConsumer, resetConsumer, resumeConsumer } from '../consumer-actions.tsx';
import { consumerGroups } from '../consumer-menu.ts';
import { troubleKind } from '../list/consumer-view.ts';
import { ConsumersSkeleton } from '../list/ConsumersSkeleton.tsx';
import { EditConsumer } from '../wizard/EditConsumer.tsx';
import { ConsumerTabContent, consumerTabs } from './consumer-tabs.tsx';
import styles from './ConsumerDetail.module.css';

interface ConsumerDetailProps {
  stream: string;
  name: string;
  tab: string;
  /** The consumer's entry in the consumer list; `undefined` if the list has no consumer of that name. */
  consumer: ConsumerSummary | undefined;
  /** Whether the list of consumers has been loaded. */
  isKnown: boolean;
}

/** The page of one consumer: a header with its tabs and actions, and the content of the current tab. */
export function ConsumerDetail({ stream, name, tab, consumer, isKnown }: ConsumerDetailProps) {
  if (!consumer)
    return isKnown ? (
      <div className="alone grow">
        <EmptyState
          icon="users"
          title={`${stream} has no consumer ${name}`}
          actions={
            <Button onPress={() => navigate(streamPath(stream, 'consumers'))}>Show consumers of {stream}</Button>
          }
        >
          Somebody deleted it, the server removed it because nobody used it, or nobody has created it yet.
        </EmptyState>
      </div>
    ) : (
      <ConsumersSkeleton />
    );
  if (tab === 'edit') return <EditConsumer stream={stream} name={name} />;
  const context = { stream, consumer: name };
  const group = consumerGroupId(stream, name);
  const { kind, icon, text } = troubleKind(consumer);
  const currentTab = consumerTabs.find((consumerTab) => consumerTab.id === tab) ?? consumerTabs[0];
  return (
    <div className="fill-column">
      <header className={styles.bar}>
        <PathLink to={streamPath(stream, 'consumers')} className="text-3">
          Consumers
        </PathLink>
        <h2 className="fs-15 fw-semi ellipsis mono">{name}</h2>
        <Chip kind={kind} icon={icon}>
          {text}
        </Chip>
        <Chip kind="plain" icon={null}>
          {consumer.durable ? 'Durable' : 'Ephemeral'} {consumer.kind}
        </Chip>
        <BarLinks
          label={`Views of ${name}`}
          onGo={navigate}
          links={[
            ...consumerTabs.map((tab) => ({
              to: consumerPath(stream, name, tab.id),
              label: tab.label,
              isCurrent: tab === currentTab,
              ...(tab.id === 'by-hand' ? pointMark('consumers.byHand') : {}),
            })),
            ...(consumer.durable ? historyLink(group) : []),
          ]}
        />
        <span className={styles.actions} {...pointMark('consumer.actions')}>
          <ActionButton
            action={consumer.figures.paused ? resumeConsumer : pauseConsumer}
            context={context}
            size="sm"
            words="label"
          />
          <ActionButton action={diagnose} context={context} size="sm" words="label" />
          <ActionButton action={resetConsumer} context={context} size="sm" words="label" />
          <ActionButton action={editConsumer} context={context} size="sm" words="label" />
          <ActionMenu
            label={`More for ${name}`}
            placement="bottom end"
            groups={(tools) => consumerGroups(consumer, tools)}
          >
            <IconButton icon="more" label={`More for ${name}`} size="sm" variant="outline" />
          </ActionMenu>
          <ActionButton action={deleteConsumer} context={context} size="sm" words="label" />
        </span>
      </header>
      {currentTab && (
        <ConsumerTabContent key={`${group} ${consumer.created}`} consumer={consumer} current={currentTab.id} />
      )}
    </div>
  );
}
