import { Note } from '#renderer/ui/Note.tsx';
import { PayloadView } from '../payload/index.ts';

interface InlinePayloadProps {
  /** The payload in base64. */
  payload: string;
  label: string;
  /** The key under which the user's choice of format is remembered. */
  scope: string;
  /** The message's subject, which selects its schema. */
  subject?: string;
}

/**
 * The most base64 characters that fit into one call to the host. A multiple of 4, so that a truncated payload is still
 * valid base64.
 */
const MAX_CHARACTERS = 899_996;

/** Shows a payload that the window already holds in memory. */
export function InlinePayload({ payload, label, scope, subject }: InlinePayloadProps) {
  const isCut = payload.length > MAX_CHARACTERS;
  return (
    <>
      {isCut && (
        <Note
          kind="late"
          title={`Jetlab shows only the first ${Math.floor((MAX_CHARACTERS * 3) / 4).toLocaleString('en-US')} bytes`}
        />
      )}
      <PayloadView
        source={{ at: 'inline', base64: isCut ? payload.slice(0, MAX_CHARACTERS) : payload }}
        label={label}
        fileName="payload"
        scope={scope}
        subject={isCut ? undefined : subject}
      />
    </>
  );
}
