import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { parseTime } from '#basics/text/moment.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { CopyProgress } from './CopyProgress.tsx';

const LIMITS = [
  { id: '1000', label: '1,000' },
  { id: '100000', label: '100,000' },
  { id: 'all', label: 'All' },
  { id: '0', label: 'None' },
] as const;

interface CopyDialogProps {
  from: ConnectionId;
  /** The name of the stream to copy; `null` to copy all streams of the account. */
  stream: string | null;
  onClose: () => void;
}

/** Copies one or all streams from servers outside the lab into the lab, where the user can safely break the copies. */
export function CopyDialog({ from, stream, onClose }: CopyDialogProps) {
  const host = useHost();
  const isBucket = stream !== null && isBucketStream(stream);
  /** Object buckets are always copied whole, because a partial copy would have objects without their chunks. */
  const isOfObjects = stream?.startsWith('OBJ_') === true;
  const [most, setMost] = useState<(typeof LIMITS)[number]['id']>(
    isBucket ? 'all' : stream === null ? '100000' : '1000',
  );
  const [form, setForm] = useState({ subject: '', since: '', until: '', masks: '', consumers: true, fromStart: false });
  const set = (field: keyof typeof form) => (value: string) => setForm({ ...form, [field]: value });
  const [id, setId] = useState<string | null>(null);
  const [isStarting, setStarting] = useState(false);
  const [refusal, setRefusal] = useState<ErrorData | null>(null);
  const job = useTopic('copy.jobs', null)?.find((item) => item.id === id);

  const start = async () => {
    setRefusal(null);
    setStarting(true);
    try {
      const subject = form.subject.trim();
      const plan = {
        from,
        stream,
        consumers: form.consumers,
        fromStart: form.fromStart,
        most: most === 'all' ? null : Number(most),
        subject: subject === '' ? null : isBucket ? `$KV.${stream.slice(3)}.${subject}` : subject,
        since: timeIn('since', form.since),
        until: timeIn('until', form.until),
        masks: form.masks.split('\n').flatMap((line) => line.trim() || []),
      };
      setId((await host.call('copy.start', plan)).id);
    } catch (error) {
      setRefusal(toErrorData(error, 'copy.start'));
    } finally {
      setStarting(false);
    }
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Copy ${stream ?? 'the whole account'} to the lab`}
      icon="download"
      size="lg"
      leave="Close"
      footer={
        job?.at === 'running' ? (
          <Button size="lg" icon="stop" onPress={() => void host.call('copy.cancel', { id: job.id })}>
            Cancel copy
          </Button>
        ) : job ? (
          <Button
            size="lg"
            variant="primary"
            icon="cluster"
            onPress={() => openTarget(null, stream === null ? '/streams' : `/streams/${stream}`)}
          >
            Open in the lab
          </Button>
        ) : (
          <Button size="lg" variant="primary" icon="download" busy={isStarting} onPress={() => void start()}>
            Copy
          </Button>
        )
      }
    >
      {job ? (
        <CopyProgress job={job} />
      ) : (
        <>
          <p className="text-2">
            {stream === null
              ? 'The lab gets every stream and bucket of this account, with the same names. Mirrors and sources work there too.'
              : 'The lab gets a stream with the same name and configuration.'}{' '}
            Replicas and placement are fitted to its nodes. Nothing changes on these servers.
          </p>
          {!isOfObjects && (
            <>
              <Field
                label="Newest messages"
                help={stream === null ? 'Of all streams together. Small streams are copied whole.' : undefined}
              >
                {() => <Segmented label="Newest messages" options={LIMITS} value={most} onChange={setMost} />}
              </Field>
              <Field
                label={isBucket ? 'Only these keys' : 'Only this subject'}
                help={`Wildcards are allowed. Empty copies all ${isBucket ? 'keys' : 'subjects'}.`}
              >
                {(ids) => <Input {...ids} mono value={form.subject} onChange={set('subject')} />}
              </Field>
              <Field label="From" help="A time such as 14:30, 2026-11-21 14:30 or 2h ago. Empty is the first message.">
                {(ids) => <Input {...ids} value={form.since} onChange={set('since')} />}
              </Field>
              <Field label="Before" help="Empty is the last message.">
                {(ids) => <Input {...ids} value={form.until} onChange={set('until')} />}
              </Field>
              <Field
                label="Mask these values"
                help="One JSONPath or name of a header per line, such as $.customer.email or Authorization. The values never reach the lab."
              >
                {(ids) => <TextArea {...ids} value={form.masks} onChange={set('masks')} rows={2} />}
              </Field>
            </>
          )}
          <Checkbox isOn={form.consumers} onChange={(consumers) => setForm({ ...form, consumers })}>
            Also copy the durable consumers
          </Checkbox>
          <Checkbox
            isOn={form.fromStart}
            isDisabled={!form.consumers}
            onChange={(fromStart) => setForm({ ...form, fromStart })}
          >
            Let them begin at the first message, not where they are now
          </Checkbox>
        </>
      )}
      {refusal && <ErrorNote error={refusal} />}
    </Dialog>
  );
}

/**
 * Parses the time in a field; `null` if it is empty.
 *
 * @throws JetlabError `invalid-config`
 */
function timeIn(field: string, text: string): number | null {
  if (text.trim() === '') return null;
  const time = parseTime(text, Date.now());
  if (time === null) throw natsError('invalid-config', { field, reason: `${text} is not a time` });
  return time;
}
