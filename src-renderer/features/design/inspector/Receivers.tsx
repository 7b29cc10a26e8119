import { useMemo } from 'react';
import { subjectsCollide } from '#basics/subject/subject.ts';
import {
  consumerFilters,
  consumerName,
  subscriberName,
  subscriberQueue,
  type PlannedSubject,
} from '#features/design/model/document.ts';
import { coreReaders } from '#features/design/model/system/core-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { useDesign, type Chosen } from '../document/design-state.ts';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';

interface ReceiversProps {
  model: DesignModel;
  subject: PlannedSubject;
  index: number;
}

/**
 * Lists who receives a subject's messages according to the design: streams, their consumers, and core NATS subscribers.
 */
export function Receivers({ model, subject, index }: ReceiversProps) {
  const facts = model.factsOfSubject(index);
  const pattern = toPattern(subject.subject);
  const streams = model.design.streams.filter((_, i) => facts.lanes[i]);
  const consumers = model.design.consumers.filter((consumer) => {
    if (!streams.some((stream) => stream.name === consumer.stream)) return false;
    const filters = consumerFilters(consumer);
    return filters.length === 0 || filters.some((filter) => subjectsCollide(toPattern(filter), pattern));
  });
  const coreReadersOf = useMemo(() => coreReaders(model.design), [model.design]);
  const overCore = coreReadersOf(subject);
  const subscribers = (subject.subscribers ?? []).filter((subscriber) => overCore.includes(subscriberName(subscriber)));
  if (streams.length + consumers.length + subscribers.length === 0) {
    return (
      <Section title="Received by">
        <p className={styles.caption}>Nobody. Add a stream or a subscriber for this subject.</p>
      </Section>
    );
  }
  return (
    <Section title="Received by">
      <table className={styles.table}>
        <tbody>
          {streams.map((stream) => (
            <Row
              key={`s ${stream.name}`}
              what="Stream"
              name={stream.name}
              detail={model.lanes.find((lane) => lane.stream === stream.name)?.state ?? ''}
              to={{ kind: 'stream', name: stream.name }}
            />
          ))}
          {consumers.map((consumer) => (
            <Row
              key={`c ${consumer.stream} ${consumerName(consumer)}`}
              what="Consumer"
              name={consumerName(consumer)}
              detail={<SubjectText subject={consumerFilters(consumer)[0] ?? '>'} />}
              to={{ kind: 'consumer', stream: consumer.stream, name: consumerName(consumer) }}
            />
          ))}
          {subscribers.map((subscriber) => (
            <Row
              key={`l ${subscriberName(subscriber)} ${subscriberQueue(subscriber)}`}
              what={subscriberQueue(subscriber) === null ? 'Subscriber' : 'Queue group'}
              name={subscriberName(subscriber)}
              detail={subscriberQueue(subscriber) ?? 'core'}
            />
          ))}
        </tbody>
      </table>
    </Section>
  );
}

interface RowProps {
  what: string;
  name: string;
  detail: React.ReactNode;
  to?: Chosen;
}

function Row({ what, name, detail, to }: RowProps) {
  return (
    <tr>
      <td className="text-2">{what}</td>
      <td>
        {to ? (
          <button type="button" className={styles.token} onClick={() => useDesign.getState().choose(to)}>
            {name}
          </button>
        ) : (
          name
        )}
      </td>
      <td>{detail}</td>
    </tr>
  );
}
