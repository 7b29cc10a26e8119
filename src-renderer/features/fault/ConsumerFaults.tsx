import { useId, useState, type KeyboardEvent } from 'react';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { ActionButton, matches, type Action } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Kbd } from '#renderer/ui/Kbd.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { BoundField } from './BoundField.tsx';
import {
  crashClient,
  isBatch,
  isWork,
  nakAll,
  neverAck,
  poisonMessage,
  slowClient,
  USUAL_BATCH,
} from './consumer-fault-actions.ts';
import styles from './ConsumerFaults.module.css';
import { InjectionList } from './InjectionList.tsx';

/** How many ended faults to show. */
const MAX_SHOWN = 5;

/**
 * The panel for faults that add a misbehaving client to this consumer. It has buttons to inject them, and lists active
 * and ended faults.
 */
export function ConsumerFaults({ consumer }: { consumer: ConsumerSummary }) {
  const isLive = useMoment((state) => state.moment.at === 'live');
  const own = (useTopic('fault.injections', null) ?? []).filter((item) => isOf(item, consumer)).toReversed();
  const set = own.filter(({ endedAt }) => endedAt === null);
  const ended = own.filter(({ endedAt }) => endedAt !== null).slice(0, MAX_SHOWN);
  return (
    <div className={styles.faults}>
      <Panel title="Faulty clients">
        {consumer.ack_policy === 'none' ? (
          <p className="prose text-2 fs-12">{consumer.name} uses no acks, so these faults cannot affect it.</p>
        ) : (
          <Wrongs key={`${consumer.stream} ${consumer.name}`} stream={consumer.stream} consumer={consumer.name} />
        )}
        <div className={styles.bound}>
          <BoundField isDisabled={!isLive} />
        </div>
      </Panel>
      <div className="stack gap-16">
        <Panel title="Set now">
          {set.length > 0 ? (
            <InjectionList label={`Faults on ${consumer.name}`} injections={set} />
          ) : (
            <p className="prose text-2 fs-12">No fault is set on the clients of {consumer.name}.</p>
          )}
        </Panel>
        {ended.length > 0 && (
          <Panel title="Ended">
            <InjectionList label={`Faults on ${consumer.name} that ended`} injections={ended} />
          </Panel>
        )}
      </div>
    </div>
  );
}

function isOf({ recipe }: Injection, { stream, name }: ConsumerSummary): boolean {
  return 'stream' in recipe && 'consumer' in recipe && recipe.stream === stream && recipe.consumer === name;
}

function Wrongs({ stream, consumer }: { stream: string; consumer: string }) {
  const [holding, setHolding] = useState(String(USUAL_BATCH));
  const [work, setWork] = useState('');
  const [subject, setSubject] = useState('');
  const context = { stream, consumer };
  const batch = Number(holding);
  const workMs = work.trim() === '' ? undefined : Math.round(Number(work) * 1_000);
  const poison = subject.trim() === '' ? context : { ...context, subject: subject.trim() };
  return (
    <ul className={styles.rows} aria-label={`Faults of a client of ${consumer}`} onKeyDown={pressByLetter}>
      <Wrong
        letter="A"
        title="Never acks"
        text="Takes messages and never answers. The server redelivers them after ack_wait."
        action={neverAck}
        context={context}
      />
      <Wrong
        letter="N"
        title="Naks"
        text="Naks every message 0.1 s after its delivery."
        action={nakAll}
        context={context}
      />
      <Wrong
        letter="C"
        title="Crashes"
        text="Takes a batch of messages, then its process is killed. The server redelivers them after ack_wait."
        action={crashClient}
        context={{ ...context, holding: batch }}
        exact={{
          label: 'Messages it holds when it crashes',
          unit: 'messages',
          value: holding,
          onChange: setHolding,
          isWrong: !isBatch(batch),
        }}
      />
      <Wrong
        letter="W"
        title="Is slower than ack_wait"
        text="Acks after ack_wait, when the server has already redelivered the message."
        action={slowClient}
        context={workMs === undefined ? context : { ...context, workMs }}
        exact={{
          label: 'Work on each message, in seconds',
          unit: 's',
          placeholder: '1.5 × ack_wait',
          value: work,
          onChange: setWork,
          isWrong: workMs !== undefined && !isWork(workMs),
        }}
      />
      <Wrong
        letter="P"
        title="Fails on a poison message"
        text="Publishes one marked message and naks it at every delivery. It acks all other messages. Jetlab deletes the marked message at the end."
        action={poisonMessage}
        context={poison}
        exact={{ label: 'Subject of the poison message', placeholder: 'subject', value: subject, onChange: setSubject }}
      />
    </ul>
  );
}

/** Clicks the button of the fault whose shortcut letter was pressed, unless the user is typing in an input. */
function pressByLetter(event: KeyboardEvent<HTMLUListElement>): void {
  if (event.repeat || event.target instanceof HTMLInputElement) return;
  const buttons = [...event.currentTarget.querySelectorAll<HTMLButtonElement>('[data-letter] button')];
  buttons.find((button) => matches(event, button.closest('li')?.dataset['letter'] ?? ''))?.click();
}

interface WrongProps<C> {
  letter: string;
  title: string;
  text: string;
  action: Action<C>;
  context: C;
  /** An input for a number or word that the fault needs from the user. */
  exact?: ExactProps;
}

function Wrong<C>({ letter, title, text, action, context, exact }: WrongProps<C>) {
  const id = useId();
  return (
    <li className={styles.row} aria-labelledby={id} data-letter={letter}>
      <p className={styles.words}>
        <b id={id}>{title}</b>
        <span>{text}</span>
      </p>
      <span className={styles.controls}>
        {exact && <Exact {...exact} />}
        <ActionButton action={action} context={context} words="label" withIcon={false} size="sm" />
        <Kbd>{letter}</Kbd>
      </span>
    </li>
  );
}

interface ExactProps {
  label: string;
  unit?: string;
  placeholder?: string;
  value: string;
  onChange: (value: string) => void;
  isWrong?: boolean;
}

function Exact({ label, isWrong = false, ...rest }: ExactProps) {
  return <Input {...rest} aria-label={label} aria-invalid={isWrong} mono size="sm" className={styles.exact} />;
}
