import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { isLastDelivery } from '#features/config/model/consumer/redeliveries.ts';
import type { Answer, Delivery } from '#features/consumer/model/playground.ts';
import { InlinePayload } from '#renderer/features/message/publish/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { leftMs, formatMaxDeliver } from './format.ts';
import styles from './Playground.module.css';

interface DeliveryDetailProps {
  delivery: Delivery;
  /** Whether the consumer's ack policy is `none`. */
  isNoAck: boolean;
  maxDeliver: number;
  /** Sends the user's answer to this delivery, such as an ack or a nak. Rejects if the host refuses it. */
  onAnswer: (answer: Answer) => Promise<unknown>;
}

/** Shows one delivery, with the buttons that answer it: ack, nak, in progress and term. */
export function DeliveryDetail({ delivery, isNoAck, maxDeliver, onAnswer }: DeliveryDetailProps) {
  const now = useNow();
  const [delay, setDelay] = useState('5');
  const [reason, setReason] = useState('');
  const [refusal, setRefusal] = useState<ErrorData | null>(null);
  const { state } = delivery;
  const canAnswer = !isNoAck && (state.at === 'open' || state.at === 'late' || state.at === 'unanswered');
  const isLast = isLastDelivery(delivery.attempt, maxDeliver);
  const left = leftMs(delivery, now);
  const all = delivery.deadline === null ? null : delivery.deadline - delivery.deliveredAt;
  const delayMs = Math.round(Number(delay) * 1_000);
  const answer = async (how: Answer, announcement: string) => {
    setRefusal(null);
    try {
      await onAnswer(how);
      announce(`${announcement}: message ${delivery.streamSeq}`);
    } catch (error) {
      setRefusal(toErrorData(error, 'playground.answer'));
    }
  };
  return (
    <section className={styles.detail} aria-label={`Delivery of message ${delivery.streamSeq}`}>
      <div className={styles.facts}>
        <Facts
          rows={[
            ['Subject', delivery.subject],
            ['Stream seq', count(delivery.streamSeq)],
            ['Consumer seq', count(delivery.consumerSeq)],
            ['Attempt', `${delivery.attempt}, ${formatMaxDeliver(maxDeliver)}`],
            ['Pending after this', count(delivery.pending)],
            ['Delivered at', clockMs(delivery.deliveredAt)],
            ['Stored', clockMs(delivery.storedAt)],
            ['Size', bytes(delivery.size)],
          ]}
        />
        {left !== null && all !== null && state.at === 'open' && (
          <div className="grid gap-4 text-2 fs-12">
            <Meter
              label="Time left to ack"
              share={left / all}
              text={`${length(left)} left of ${length(all)}`}
              tone={left < all / 4 ? 'late' : 'accent'}
            />
            <span>{length(left)} left to ack</span>
          </div>
        )}
        {state.at === 'late' && (
          <Note kind="late" title="The ack wait is over">
            {isLast
              ? `It was the last delivery (max_deliver ${maxDeliver}), so the server does not deliver the message again.`
              : 'The server may now deliver the message again. Until it does, you can still ack it.'}
          </Note>
        )}
        {isLast && state.at === 'open' && (
          <Note kind="late" title="This is the last delivery">
            If you do not ack it, the server stops delivering this message. It stays in the stream as a dead letter.
          </Note>
        )}
        {'note' in state && state.note !== '' && <p className="text-2 fs-12">{state.note}</p>}
      </div>
      <div className={styles.answers} role="group" aria-label="Answers">
        <Button
          variant="primary"
          icon="check"
          isDisabled={!canAnswer}
          onPress={() => void answer({ how: 'ack' }, 'Acked')}
        >
          Ack
        </Button>
        <Button isDisabled={!canAnswer} onPress={() => void answer({ how: 'double-ack' }, 'Acked and confirmed')}>
          Double ack
        </Button>
        <Button isDisabled={!canAnswer} onPress={() => void answer({ how: 'progress' }, 'In progress')}>
          In progress
        </Button>
        <Button isDisabled={!canAnswer} onPress={() => void answer({ how: 'nak', delayMs: 0 }, 'Nak sent')}>
          Nak
        </Button>
        <span className="inline gap-4">
          <Button
            isDisabled={!canAnswer || !Number.isFinite(delayMs) || delayMs <= 0}
            onPress={() => void answer({ how: 'nak', delayMs }, 'Nak with delay sent')}
          >
            Nak with delay
          </Button>
          <Input
            className={styles.tiny}
            mono
            inputMode="decimal"
            aria-label="Delay of the nak in seconds"
            unit="s"
            value={delay}
            onChange={setDelay}
          />
        </span>
        <span className="inline gap-4">
          <Button
            icon="stop"
            isDisabled={!canAnswer}
            onPress={() => void answer({ how: 'term', reason }, 'Terminated')}
          >
            Term
          </Button>
          <Input aria-label="Reason of the termination" placeholder="reason" value={reason} onChange={setReason} />
        </span>
      </div>
      {refusal && <ErrorNote error={refusal} />}
      {delivery.headers.length > 0 && (
        <div className={styles.facts}>
          <Facts rows={delivery.headers.map(([name, value]) => [name, value])} />
        </div>
      )}
      <InlinePayload payload={delivery.payload} label={`Payload of message ${delivery.streamSeq}`} scope="deliveries" />
    </section>
  );
}
