import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { contextMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { stepDown } from '#renderer/actions/lab/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import {
  copyConsumer,
  copyConsumerCommand,
  deleteConsumer,
  editConsumer,
  openConsumer,
  pauseConsumer,
  resetConsumer,
  resumeConsumer,
} from './consumer-actions.tsx';

export const consumerContextMenu = (consumer: ConsumerSummary) =>
  contextMenu(`Actions of ${consumer.name}`, (tools) => {
    const context = { stream: consumer.stream, consumer: consumer.name };
    const entry = (action: typeof openConsumer) => menuEntry(action, context, tools);
    const pause = consumer.figures.paused ? resumeConsumer : pauseConsumer;
    return [
      {
        entries: [
          ...[openConsumer, editConsumer, pause, resetConsumer].map(entry),
          menuEntry(diagnose, context, tools),
        ],
      },
      ...consumerGroups(consumer, tools),
      { entries: [{ ...entry(deleteConsumer), danger: true }] },
    ];
  });

export function consumerGroups(consumer: ConsumerSummary, tools: ActionTools): MenuGroup[] {
  const { stream, name } = consumer;
  const context = { stream, consumer: name };
  const group = consumerGroupId(stream, name);
  const others = consumer.replicas.filter((node) => node !== consumer.leader);
  return [
    {
      entries: [menuEntry(copyConsumer, context, tools), menuEntry(copyConsumerCommand, context, tools)],
    },
    {
      heading: 'Move the leader',
      entries: [
        { ...menuEntry(stepDown, { group }, tools), label: 'To any up-to-date server' },
        ...others.map((node) => ({
          ...menuEntry(stepDown, { group, preferred: node }, tools),
          id: node,
          label: `To ${node}`,
        })),
      ],
    },
  ];
}
