import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { PlaygroundState } from '#features/consumer/model/playground.ts';
import { useConnection, useHost, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { StatStrip } from '#renderer/ui/StatStrip.tsx';
import { length } from '#renderer/ui/times.ts';
import { DeliveryDetail } from './DeliveryDetail.tsx';
import { DeliveryList } from './DeliveryList.tsx';
import { formatMaxDeliver } from './format.ts';
import styles from './Playground.module.css';
import { PullForm } from './PullForm.tsx';

interface PlaygroundProps {
  stream: string;
  consumer: string;
}

/**
 * Lets the user act as a client: pull messages, ack or nak each before its deadline, and watch the consumer's figures.
 */
export function Playground({ stream, consumer }: PlaygroundProps) {
  const host = useHost();
  const { state, error, reopen } = usePlayground(stream, consumer);
  const [selected, setSelected] = useState<number | null>(null);
  if (error) {
    return (
      <div className="rigid band">
        <ErrorNote error={error} actions={<Button onPress={reopen}>Try again</Button>} />
      </div>
    );
  }
  if (!state) return null;
  const delivery = state.deliveries.find((delivery) => delivery.id === selected) ?? state.deliveries[0];
  const isNoAck = state.config.ackPolicy === 'none';
  return (
    <div className="fill-column">
      <PlaygroundFigures state={state} />
      {state.problem !== null && (
        <div className="rigid band">
          <Note kind="late" title={state.problem} role="status" />
        </div>
      )}
      <div className={styles.bar}>
        {state.kind === 'pull' ? (
          <PullForm state={state} onPull={(asked) => host.call('playground.pull', { id: state.id, ...asked })} />
        ) : (
          <p className="text-2 fs-12">
            The server pushes messages to <span className="mono">{state.config.deliverSubject}</span>
            {state.config.deliverGroup === null
              ? '. While this page is open, you receive them too.'
              : `. While this page is open, you are a member of the group ${state.config.deliverGroup} and receive some of them.`}
          </p>
        )}
      </div>
      {state.deliveries.length === 0 ? (
        <div className="rigid band">
          <EmptyState icon="users" title="You have received no messages yet">
            {state.kind === 'pull'
              ? 'Pull some messages. If you do not ack them, the server delivers them again after the ack wait, to you or to another client.'
              : 'Messages appear here when the consumer delivers them.'}
          </EmptyState>
        </div>
      ) : (
        <div className={styles.split}>
          <DeliveryList deliveries={state.deliveries} selected={delivery?.id ?? null} onSelect={setSelected} />
          {delivery && (
            <DeliveryDetail
              key={delivery.id}
              delivery={delivery}
              isNoAck={isNoAck}
              maxDeliver={state.config.maxDeliver}
              onAnswer={(answer) => host.call('playground.answer', { id: state.id, delivery: delivery.id, answer })}
            />
          )}
        </div>
      )}
    </div>
  );
}

/** Shows the consumer's figures, which the host reads from its leader twice a second. */
function PlaygroundFigures({ state: { figures, config } }: { state: PlaygroundState }) {
  const shown = (value: number | undefined) => (value === undefined ? '–' : count(value));
  const wait = config.backoffMs.length > 0 ? config.backoffMs.map(length).join(', ') : length(config.ackWaitMs);
  return (
    <StatStrip
      label="Consumer figures"
      items={[
        ['Pending', shown(figures?.pending)],
        ['In flight', shown(figures?.ackPending)],
        ['Redelivered', shown(figures?.redelivered)],
        ['Waiting pulls', shown(figures?.waiting)],
        ['Ack floor', shown(figures?.floorStreamSeq)],
        ['Delivered', shown(figures?.deliveredStreamSeq)],
        [config.backoffMs.length > 0 ? 'Backoff' : 'Ack wait', config.ackPolicy === 'none' ? 'no acks' : wait],
        ['Deliveries', formatMaxDeliver(config.maxDeliver)],
        figures?.isPaused === true && ['State', 'paused'],
      ]}
    />
  );
}

/**
 * Opens a session in the host that pulls from the consumer on the user's behalf, and keeps it open while this component
 * is shown.
 */
function usePlayground(
  stream: string,
  consumer: string,
): { state: PlaygroundState | undefined; error: ErrorData | null; reopen: () => void } {
  const host = useHost();
  const isConnected = useConnection().at === 'open';
  const [id, setId] = useState<string | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  const [tries, setTries] = useState(0);
  useEffect(() => {
    if (!isConnected) return undefined;
    let opened: string | null = null;
    let isOver = false;
    const close = (sessionId: string) => void host.call('playground.close', { id: sessionId }).catch(() => undefined);
    host.call('playground.open', { stream, consumer }).then(
      (answer) => {
        opened = answer.id;
        if (isOver) close(opened);
        else setId(opened);
      },
      (refusal: unknown) => !isOver && setError(toErrorData(refusal, 'playground.open')),
    );
    return () => {
      isOver = true;
      setId(null);
      setError(null);
      if (opened !== null) close(opened);
    };
  }, [host, isConnected, stream, consumer, tries]);
  const state = useTopic(id === null ? null : 'playground.state', { id: id ?? '' });
  return { state, error, reopen: () => setTries(tries + 1) };
}
