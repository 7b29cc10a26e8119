import { useMemo, useRef, type ChangeEvent, type ReactNode } from 'react';
import { requireFileSize } from '#basics/text/file-limit.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { TEMPLATE_FIELDS } from '#features/message/model/message-template.ts';
import { PAYLOAD_FILE } from '#features/message/model/payload-limit.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import {
  convertDraft,
  draftBytes,
  draftProblem,
  draftSize,
  draftState,
  type DraftForm,
  type PayloadDraft,
} from './payload-draft.ts';
import styles from './PayloadEditor.module.css';
import { SchemaNote } from './SchemaNote.tsx';

const FORMS: readonly { id: DraftForm; label: string }[] = [
  { id: 'json', label: 'JSON' },
  { id: 'text', label: 'Text' },
  { id: 'hex', label: 'Hex' },
  { id: 'base64', label: 'Base64' },
  { id: 'file', label: 'File' },
];

interface PayloadEditorProps {
  /** Names the payload for assistive technology: "Value of orders.eu". */
  label: string;
  value: PayloadDraft;
  onChange: (value: PayloadDraft) => void;
  /** Height in lines; without it the editor fills its parent. */
  lines?: number;
  /**
   * The formats that the user can choose from; all by default. An empty list hides the choice, and leaves the format to
   * the parent component.
   */
  forms?: readonly DraftForm[];
  /** Whether the text may contain template fields such as `{{n}}`, which are filled in when the message is sent. */
  hasFields?: boolean;
  /** The subject that the payload is for. If the subject has a schema, the payload is checked against it. */
  subject?: string;
  /** The caller's own notes; shown unless the text itself has a problem. */
  children?: ReactNode;
}

/** The editor for every payload in the window: JSON with its errors marked, text, hexadecimal, base64, or a file. */
export function PayloadEditor(props: PayloadEditorProps) {
  const { label, value, onChange, lines, forms, hasFields = false, subject, children } = props;
  // Use a plain file input instead of `FileButton`, because selecting the format "file" must also open the file
  // chooser.
  const input = useRef<HTMLInputElement>(null);
  const options = forms === undefined ? FORMS : FORMS.filter(({ id }) => forms.includes(id));
  const problem = draftProblem(value, hasFields);
  const verdict = useVerdict(problem === null ? subject : undefined, value, hasFields);
  const isPlain = !hasFields || !value.text.includes('{{');
  const isLayoutable = value.form === 'json' && problem === null && value.text.trim() !== '' && isPlain;
  const read = async (event: ChangeEvent<HTMLInputElement>) => {
    const [file] = event.target.files ?? [];
    event.target.value = '';
    if (!file) return;
    try {
      requireFileSize(file, PAYLOAD_FILE);
    } catch (error) {
      return toastRefusal(error, 'payload.file');
    }
    const base64 = base64Of(new Uint8Array(await file.arrayBuffer()));
    onChange({ form: 'file', text: '', name: file.name, base64 });
  };
  const layOut = () => {
    const reading = formatJson(value.text);
    if (reading.isJson) onChange({ form: 'json', text: reading.text });
  };
  return (
    <section className={styles.editor} aria-label={label}>
      <div className={styles.bar}>
        <span>Payload, {draftSize(value)}</span>
        <span className={cx(problem ? 'text-down' : 'text-3')} role="status">
          {draftState(value, hasFields)}
        </span>
      </div>
      <div className={styles.bar}>
        {options.length > 0 && (
          <Segmented
            label="Payload format"
            size="sm"
            value={value.form}
            onChange={(form) => (form === 'file' ? input.current?.click() : onChange(convertDraft(value, form)))}
            options={options}
          />
        )}
        <span className="line end">
          {isLayoutable && (
            <Button size="sm" variant="quiet" onPress={layOut}>
              Format
            </Button>
          )}
          {hasFields && <FieldsHelp />}
        </span>
      </div>
      <input ref={input} type="file" hidden aria-label="Choose a file for the payload" onChange={(e) => void read(e)} />
      {value.form === 'file' ? (
        <div className={styles.file}>
          <Icon name="file" size={14} />
          <span className="mono ellipsis">{value.name}</span>
          <Button size="sm" onPress={() => input.current?.click()}>
            Choose another file
          </Button>
        </div>
      ) : (
        <CodeEditor
          label={label}
          value={value.text}
          onChange={(text) => onChange({ form: value.form, text } as PayloadDraft)}
          language={value.form === 'json' ? 'json' : 'text'}
          problems={problem ? [{ ...problem, severity: 'error' }] : []}
          lines={lines}
        />
      )}
      {problem ? (
        <p className={styles.problem}>
          <Icon name="error" size={14} />
          {problem.text}
        </p>
      ) : (
        children
      )}
      {verdict && (
        <div className={styles.schema}>
          <SchemaNote verdict={verdict} />
        </div>
      )}
    </section>
  );
}

const QUIET_MS = 200;
/** The largest payload that is checked against its schema. A larger one would not fit into one call to the host. */
const MAX_CHECKED_BYTES = 600_000;

/** The result of checking the draft against the schema, shortly after the last keystroke. */
function useVerdict(subject: string | undefined, draft: PayloadDraft, hasFields: boolean) {
  const { form, text } = draft;
  const file = draft.form === 'file' ? draft.base64 : '';
  const base64 = useMemo(() => {
    if (!subject || text.length + file.length > MAX_CHECKED_BYTES) return '';
    const bytes = form === 'file' ? null : draftBytes({ form, text });
    return bytes === null || bytes.length > MAX_CHECKED_BYTES ? file : base64Of(bytes);
  }, [subject, form, text, file]);
  const source = { at: 'inline', base64 } as const;
  const isText = form === 'json' || form === 'text';
  const asked = subject && base64 !== '' ? { subject, source, hasFields: hasFields && isText } : undefined;
  const { answer } = useAnswer('payload.check', asked, { quietMs: QUIET_MS });
  return asked === undefined ? null : answer;
}

function FieldsHelp() {
  return (
    <Popover
      label="Template fields"
      placement="bottom end"
      trigger={
        <Button variant="quiet" size="sm">
          {'{{ }}'}
        </Button>
      }
    >
      <Facts rows={TEMPLATE_FIELDS.map(({ write, gives }) => [gives, write])} />
    </Popover>
  );
}
