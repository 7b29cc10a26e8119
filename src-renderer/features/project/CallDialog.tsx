import { useState } from 'react';
import { hasWildcard } from '#basics/subject/subject.ts';
import { choicesAsWritten, type SchemaField } from '#features/message/model/payload-schema.ts';
import { differences } from '#features/project/model/request/differences.ts';
import { jsonOr, textOf, type Json } from '#features/project/model/request/json-value.ts';
import type { RequestOutcome } from '#features/project/model/request/outcome.ts';
import { MAX_REQUEST_CHARACTERS } from '#features/project/model/request/request-file.ts';
import { draftBytes, emptyDraft, PayloadEditor, type PayloadDraft } from '#renderer/features/message/payload/index.ts';
import { HeaderFields } from '#renderer/features/message/publish/index.ts';
import { useAnswer, useCall, useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { useDrafts } from './drafts.ts';
import { bodyOf, fieldsIn, idOf, requestText, typedOf, type Typed } from './endpoint-call.ts';
import { newRequest } from './new-request.ts';
import { Outcome } from './Outcome.tsx';
import styles from './project.module.css';
import { pathOfRequest } from './request-paths.ts';

interface CallDialogProps {
  service: string;
  endpoint: { name: string; subject: string };
  onClose: () => void;
}

const LEFT_OUT = ' ';
const MAX_CALLS = 20;

/**
 * The dialog that calls a service endpoint. It shows a form if the endpoint has a schema for requests, otherwise a
 * payload editor.
 */
export function CallDialog({ service, endpoint, onClose }: CallDialogProps) {
  const [subject, setSubject] = useState(endpoint.subject);
  const [headers, setHeaders] = useState<[string, string][]>([]);
  const [typed, setTyped] = useState<Typed>({});
  /** The payload as the user writes it by hand; `null` while the form is used instead. */
  const [written, setWritten] = useState<PayloadDraft | null>(null);
  /**
   * The hand-written payload from before the user switched to the form. It is discarded when a form field is edited.
   */
  const [before, setBefore] = useState<PayloadDraft | null>(null);
  const { answer: form } = useAnswer('service.form', { service, endpoint: endpoint.name, subject });
  /** The fields of the form that the user last filled in. They stay on screen if the new subject has no form. */
  const [filled, setFilled] = useState<readonly SchemaField[]>([]);
  const hasForm = form !== null && form.fields.length > 0;
  const fields = hasForm ? form.fields : filled;
  const draft = written ?? (form !== null && fields.length === 0 ? emptyDraft : null);
  const name = [service, endpoint.name].map((item) => item.replaceAll(/[^\w-]+/g, '-') || '-').join('/');
  const path = `${name}.yaml`;
  /** The results of this dialog's calls, newest first. The `version` of each result is the full text of its request. */
  const [outcomes, setOutcomes] = useState<RequestOutcome[]>([]);
  const files = useTopic('request.files', null)?.files ?? [];
  const send = useCall('request.run');
  const text =
    draft === null
      ? requestText(subject, headers, bodyOf(fields, typed), 'text')
      : textOfDraft(subject, headers, draft, form?.isProtobuf === true);
  const showForm = () => {
    if (draft !== null) setTyped(typedOf(fields, jsonOr(draft.text)));
    setFilled(fields);
    setBefore(draft);
    setWritten(null);
  };
  const showText = () => setWritten(before ?? { form: 'json', text: JSON.stringify(bodyOf(fields, typed), null, 2) });
  const lacksParts =
    draft === null && before !== null && differences(jsonOr(before.text), bodyOf(fields, typed) as Json).length > 0;
  const wrong = hasWildcard(subject) ? 'Put a token in the place of each wildcard.' : null;
  const unsendable = whyUnsendable(text, headers, draft);
  // The editor checks bytes. Fields become Protobuf only in the call, which checks them then.
  const isEncodedLater = form?.isProtobuf === true && draft?.form === 'json';
  const call = async () => {
    const outcome = await send.call({ path, text, environment: null, callOf: { service, endpoint: endpoint.name } });
    if (outcome) setOutcomes((earlier) => [{ ...outcome, version: text }, ...earlier].slice(0, MAX_CALLS));
  };
  const keep = () => {
    onClose();
    navigate(pathOfRequest(newRequest([...files, ...Object.keys(useDrafts.getState().drafts)], name, text)));
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Call ${endpoint.name} of ${service}`}
      icon="send"
      size="xl"
      leave="Close"
      footer={
        <>
          <Button size="lg" isDisabled={unsendable !== null} onPress={keep}>
            Make a request of it
          </Button>
          <Button
            size="lg"
            variant="primary"
            busy={send.isBusy}
            isDisabled={wrong !== null || unsendable !== null || form === null}
            onPress={() => void call()}
          >
            Call
          </Button>
        </>
      }
    >
      <div className={styles.halves}>
        <div className={styles.stack}>
          <Field label="Subject" error={wrong}>
            {(ids) => <Input {...ids} mono value={subject} onChange={setSubject} />}
          </Field>
          <HeaderFields headers={headers} problems={[]} onChange={setHeaders} />
          {fields.length > 0 && (
            <div className="line">
              <Segmented
                label="Write the payload as"
                size="sm"
                value={draft === null ? 'form' : 'text'}
                onChange={(as) => (as === 'form' ? showForm() : showText())}
                options={[
                  { id: 'form', label: 'Form' },
                  { id: 'text', label: 'Text' },
                ]}
              />
              <span className="text-3 fs-12 ellipsis">
                {hasForm ? `The fields come from ${form.from}.` : 'The fields are those of the subject before.'}
              </span>
            </div>
          )}
          {lacksParts && (
            <p className="text-late fs-12">
              The form lacks parts of your text. Text keeps them until you change a field.
            </p>
          )}
          {draft === null ? (
            <Fields
              fields={fields}
              object={[]}
              typed={typed}
              onChange={(id, value) => {
                setTyped({ ...typed, [id]: value });
                setFilled(fields);
                setBefore(null);
              }}
            />
          ) : (
            <PayloadEditor
              label="Payload"
              value={draft}
              onChange={setWritten}
              lines={10}
              {...(!isEncodedLater && { subject })}
              hasFields
            />
          )}
          {unsendable && <p className="text-down fs-12">{unsendable}</p>}
        </div>
        <div role="region" aria-label="Result">
          {send.error && <ErrorNote error={send.error} />}
          <Outcome
            key={outcomes[0]?.at}
            outcomes={outcomes}
            present={{ version: text, environment: null }}
            onLeave={onClose}
          />
        </div>
      </div>
    </Dialog>
  );
}

/** Why the request's text would not send what the dialog shows; `null` if it does. */
function whyUnsendable(text: string, headers: [string, string][], draft: PayloadDraft | null): string | null {
  if (draft !== null && draftBytes(draft) === null) return 'Correct the payload to send it.';
  if (headers.some(([name, value]) => name.trim() === '' && value !== '')) return 'A header has a value, but no name.';
  return text.length > MAX_REQUEST_CHARACTERS
    ? 'The payload is too large for a call. Use a request with a bodyFile.'
    : null;
}

function textOfDraft(subject: string, headers: [string, string][], draft: PayloadDraft, isProtobuf: boolean): string {
  // A request encodes only fields as Protobuf, and sends a text as it is.
  if (isProtobuf && draft.form === 'json') return requestText(subject, headers, jsonOr(draft.text), 'text');
  if (draft.form === 'json' || draft.form === 'text') return requestText(subject, headers, draft.text, 'text');
  return requestText(subject, headers, base64Of(draftBytes(draft) ?? new Uint8Array()), 'base64');
}

interface FieldsProps {
  fields: readonly SchemaField[];
  /** The path of the object whose fields are shown. */
  object: readonly string[];
  typed: Typed;
  onChange: (id: string, text: string) => void;
}

function Fields(props: FieldsProps) {
  const { fields, object, typed, onChange } = props;
  return fieldsIn(fields, object).map((field) => {
    const { path, type, isRequired, about } = field;
    const [id, name] = [idOf(field), path.at(-1) ?? ''];
    if (type === 'object')
      return (
        <fieldset key={id} className={styles.inner}>
          <legend className="fw-semi">{name}</legend>
          <Fields {...props} object={path} />
        </fieldset>
      );
    const choices = field.choices.length === 0 && type === 'boolean' ? [true, false] : choicesAsWritten(field);
    // Without quotes, 1 and "1" would look the same.
    const labelOf = new Set(choices.map(textOf)).size < choices.length ? JSON.stringify : textOf;
    const options = choices.map((choice) => ({ id: JSON.stringify(choice), label: labelOf(choice) }));
    const help = [
      [isRequired ? 'Required' : 'Optional', ...(options.length > 0 ? [] : [KINDS[type]])].join(', '),
      about,
    ]
      .filter(Boolean)
      .join('. ');
    return (
      <Field key={id} label={name} help={help}>
        {(ids) =>
          options.length === 0 ? (
            <Input {...ids} mono value={typed[id] ?? ''} onChange={(text) => onChange(id, text)} />
          ) : (
            <Select
              label={name}
              aria-labelledby={ids['aria-labelledby']}
              aria-describedby={ids['aria-describedby']}
              options={[{ id: LEFT_OUT, label: 'Left out' }, ...options]}
              value={typed[id] || LEFT_OUT}
              onChange={(chosen) => onChange(id, chosen === LEFT_OUT ? '' : chosen)}
            />
          )
        }
      </Field>
    );
  });
}

const KINDS = { string: 'a text', number: 'a number', integer: 'a whole number', boolean: '', json: 'as JSON' };
