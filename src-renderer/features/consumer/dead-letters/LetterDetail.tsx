import { useState } from 'react';
import { whyGivenUp, type DeadLetter } from '#features/consumer/model/dead-letters.ts';
import { firstMessageOf, type PublishDraft } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { draftOfMessage, InlinePayload, MessageForm, resultNote } from '#renderer/features/message/publish/index.ts';
import { useAnswer, useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { useUnsaved } from '#renderer/ui/unsaved.ts';
import styles from './DeadLetters.module.css';
import { PlanWarnings } from './PlanWarnings.tsx';

interface LetterDetailProps {
  letter: DeadLetter;
  onClose: () => void;
  /** Called after a removal or publish, to reload the list. */
  onChanged: () => void;
}

/** One dead letter. The user can read it, publish it again, with changes if needed, or remove it. */
export function LetterDetail({ letter, onClose, onChanged }: LetterDetailProps) {
  const host = useHost();
  const { advisorySeq, stream, streamSeq, consumer } = letter;
  const [draft, setDraft] = useState<PublishDraft | null>(null);
  useUnsaved(draft !== null && { name: 'The changes of the dead letter' });
  const retention = useTopic('stream.list', null)?.find((item) => item.name === letter.stream)?.retention;
  const [wanted, setWanted] = useState<boolean | null>(null);
  // By default, republishing deletes the original message only in a work queue stream, where no other consumer needs
  // it.
  const removesMessage = wanted ?? retention === 'workqueue';
  const [result, setResult] = useState<PublishResult | null>(null);
  const { isBusy, error: refused, run: act } = useWork('deadLetters');
  const isThere = letter.message.at === 'there';
  const asked = isThere ? { stream, seq: streamSeq } : undefined;
  const { answer: whole, error: unread } = useAnswer('deadLetters.message', asked);
  const refusal = refused ?? unread;

  const publish = async () => {
    const asked = { advisorySeq, draft, removeMessage: removesMessage, removeAdvisory: true };
    const answer = await host.call('deadLetters.republish', asked);
    setResult(answer.result);
    const { title, text } = resultNote(answer.result);
    // If the dead letter was removed, it disappears from the list and this panel closes. So report the result in a
    // toast.
    if (answer.removed.length > 0) toast({ tone: 'plain', icon: 'check', title: `Published again. ${title}`, text });
    else announce(title);
    if (answer.removed.length > 0) onChanged();
  };
  /**
   * Publishes the dead letter again. Asks for confirmation first if that has side effects, such as reaching consumers
   * other than the one that gave up on the message.
   */
  const confirm = () =>
    act(async () => {
      const subject = draft && firstMessageOf(draft).subject;
      const plan = await host.call('deadLetters.plan', { stream, consumer, seqs: [streamSeq], subject });
      if (plan.warnings.length === 0) return publish();
      openDialog((close) => (
        <Dialog
          title={`Publish message ${count(streamSeq)} of ${stream} again`}
          icon="send"
          onClose={close}
          footer={
            <Button
              variant="primary"
              size="lg"
              icon="send"
              onPress={() => {
                close();
                void act(publish);
              }}
            >
              Publish anyway
            </Button>
          }
        >
          <PlanWarnings plan={plan} />
        </Dialog>
      ));
    });
  const remove = (message: boolean) =>
    act(async () => {
      await host.call('deadLetters.remove', { advisorySeq, message, advisory: true });
      announce(message ? `Message ${streamSeq} of ${stream} deleted` : 'Notice removed');
      onChanged();
      onClose();
    });
  return (
    <Inspector
      label="Dead letter"
      width="lg"
      onClose={onClose}
      head={
        <>
          <Icon name="warn" size={16} />
          <h2>
            {stream} {count(streamSeq)}
          </h2>
          <ShowTrace start={{ stream, sequence: streamSeq }} />
        </>
      }
    >
      <Section>
        <Facts
          rows={[
            ['Consumer', consumer],
            ['Last delivery', dateAndClock(letter.at)],
            ['Deliveries', count(letter.deliveries)],
            ['Reason', whyGivenUp(letter)],
            letter.message.at === 'there' && ['Stored at', dateAndClock(letter.message.storedAt)],
            letter.message.at === 'there' && ['Size', bytes(letter.message.size)],
          ]}
        />
        {letter.message.at === 'gone' && (
          <Note kind="plain" title="The stream no longer has this message">
            A limit, the ack of another consumer or a user removed it from the stream. You can remove the notice.
          </Note>
        )}
        {letter.message.at === 'unreachable' && <Note kind="late" title={letter.message.reason} />}
      </Section>
      {result && (
        <Section>
          <Note {...resultNote(result)} role="status">
            {resultNote(result).text}
          </Note>
        </Section>
      )}
      {refusal && (
        <Section>
          <ErrorNote error={refusal} />
        </Section>
      )}
      {isThere && (result?.at !== 'acked' || result.ack.duplicate) && (
        <Section title="Publish again">
          <Switch isOn={removesMessage} onChange={setWanted}>
            Delete the old message after the server has acked the new one
          </Switch>
          <div className={styles.actions}>
            <Button variant="primary" icon="send" busy={isBusy} onPress={() => void confirm()}>
              {draft === null ? 'Publish again' : 'Publish the changed message'}
            </Button>
            {draft === null ? (
              <Button icon="edit" isDisabled={whole === null} onPress={() => whole && setDraft(draftOfMessage(whole))}>
                Edit message
              </Button>
            ) : (
              <Button onPress={() => setDraft(null)}>Discard changes</Button>
            )}
          </div>
        </Section>
      )}
      {draft !== null && <MessageForm draft={draft} onChange={(part) => setDraft({ ...draft, ...part })} />}
      {draft === null && whole !== null && (
        <>
          <Section title={<span className="mono">{whole.subject}</span>}>
            {whole.headers.length > 0 && <Facts rows={whole.headers.map(([name, value]) => [name, value])} />}
          </Section>
          <InlinePayload payload={whole.payload} label={`Payload of message ${streamSeq}`} scope={`stream ${stream}`} />
        </>
      )}
      <Section title="Remove">
        <div className={styles.actions}>
          {isThere && (
            <HoldButton
              label="Delete the message"
              hint={`delete message ${streamSeq} of ${stream} and its notice`}
              onHeld={() => remove(true)}
            />
          )}
          <Button onPress={() => void remove(false)} isDisabled={isBusy}>
            Remove notice
          </Button>
        </div>
      </Section>
    </Inspector>
  );
}
