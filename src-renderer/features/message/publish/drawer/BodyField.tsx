import { useState } from 'react';
import { BYTE_ORDER_MARK, type PublishDraft, type PublishProblem } from '#features/message/model/publish-draft.ts';
import { bytesOf } from '#renderer/ui/base64.ts';
import { draftOfBytes, looksLikeJson, PayloadEditor, type PayloadDraft } from '../../payload/index.ts';
import { FieldProblem } from './field-problem.tsx';

interface BodyFieldProps {
  draft: PublishDraft;
  problems: readonly PublishProblem[];
  onChange: (part: Partial<PublishDraft>) => void;
}

/**
 * The payload formats that the editor offers. Whichever is chosen, the draft stores the body as either text or base64.
 */
const FORMS = ['json', 'text', 'base64', 'file'] as const;

/**
 * The editor for the message's payload: bytes, or text with template fields such as `{{n}}`, which are filled in for
 * each message.
 */
export function BodyField({ draft, problems, onChange }: BodyFieldProps) {
  const { body, encoding } = draft;
  /** The text format that the user has chosen. While it is `null`, the format is JSON if the body begins like JSON. */
  const [chosen, setChosen] = useState<'json' | 'text' | null>(null);
  const text = chosen ?? (looksLikeJson(body) ? 'json' : 'text');
  const value: PayloadDraft = { form: encoding === 'base64' ? 'base64' : text, text: body };
  const change = (next: PayloadDraft) => {
    const { form, text: written } = next.form === 'file' ? draftOfBytes(bytesOf(next.base64)) : next;
    if (form !== value.form) setChosen(form === 'json' || form === 'text' ? form : null);
    // Strip a byte order mark that came with a pasted file, but keep one that the message already had.
    const isMarked = written.startsWith(BYTE_ORDER_MARK) && !body.startsWith(BYTE_ORDER_MARK);
    onChange({ encoding: form === 'base64' ? 'base64' : 'text', body: isMarked ? written.slice(1) : written });
  };
  return (
    <PayloadEditor
      label="Payload"
      value={value}
      onChange={change}
      lines={8}
      forms={FORMS}
      subject={draft.subject}
      hasFields
    >
      <FieldProblem problems={problems} field="body" />
    </PayloadEditor>
  );
}
