import type { ErrorData } from '#basics/errors/errors.ts';
import { firstMessageOf, type PublishDraft } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { ShowTraceOfSent } from '#renderer/state/ShowTrace.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { resultNote } from '../format-publish.ts';
import { InlinePayload } from '../InlinePayload.tsx';
import styles from '../PublishDrawer.module.css';

interface ResultNoteProps {
  result: PublishResult | null;
  refusal: ErrorData | null;
  draft: PublishDraft;
  sentAt: number;
}

/** Shows the result of the last publish, or why it was refused. */
export function ResultNote({ result, refusal, draft, sentAt }: ResultNoteProps) {
  if (refusal !== null) return <ErrorNote error={refusal} />;
  if (result === null) return null;
  const { kind, title, text } = resultNote(result);
  const isStored = result.at === 'acked' || result.at === 'replied';
  return (
    <Note
      kind={kind}
      title={title}
      role="status"
      actions={
        <>
          <ShowTraceOfSent subject={firstMessageOf(draft).subject} at={sentAt} result={result} />
          {!isStored && <ActionButton action={diagnose} context={firstMessageOf(draft)} size="sm" words="label" />}
        </>
      }
    >
      {text}
    </Note>
  );
}

/** The reply to a request. */
export function Answer({ result }: { result: PublishResult | null }) {
  if (result?.at !== 'replied') return null;
  return (
    <Section title="Answer">
      {result.headers.length > 0 && <Facts rows={result.headers.map(([name, value]) => [name, value])} />}
      <div className={styles.reply}>
        <InlinePayload payload={result.payload} label="Payload of the answer" scope="answers" />
      </div>
    </Section>
  );
}
