import { useAnswer } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { InlinePayload, publishDrawer } from '../../publish/index.ts';

interface MessageTabProps {
  session: string;
  /** The index of the message's row in the tail's list. */
  index: number | null;
}

/**
 * The tab that shows the selected message. The message stays on screen even after the live tail has dropped it from its
 * buffer.
 */
export function MessageTab({ session, index }: MessageTabProps) {
  const asked = index === null ? undefined : { id: session, index };
  const { answer, error, isCurrent } = useAnswer('live.message', asked);
  if (index === null) {
    return (
      <Section>
        <EmptyState icon="live" title="No message selected">
          Click a row, or press an arrow key in the list. The list then stops following new messages.
        </EmptyState>
      </Section>
    );
  }
  if (!isCurrent) return null;
  if (error) {
    return (
      <Section>
        <Note kind="late" title={error.message} />
      </Section>
    );
  }
  if (answer === null) return null;
  const { row, headers, payload } = answer;
  return (
    <>
      <Section>
        <CopyValue value={row.subject} label="subject" />
        <Facts
          rows={[
            ['Received at', clockMs(row.at)],
            ['Received as', `no. ${count(row.n)}`],
            row.seq !== null && ['Sequence', count(row.seq)],
            ['Size', bytes(row.size)],
            row.reply !== null && ['Reply to', row.reply],
          ]}
        />
        <Button icon="send" size="sm" onPress={() => publishDrawer.open({ subject: row.subject, headers, payload })}>
          Publish again
        </Button>
      </Section>
      {headers.length > 0 && (
        <Section title={`Headers ${headers.length}`}>
          <Facts rows={headers.map(([name, value]) => [name, value])} />
        </Section>
      )}
      <InlinePayload
        payload={payload}
        label={`Payload of message ${count(row.n)}`}
        scope="live"
        subject={row.subject}
      />
    </>
  );
}
