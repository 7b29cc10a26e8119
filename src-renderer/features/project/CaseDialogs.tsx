import { useState } from 'react';
import { notableTraces, type CaseContents } from '#features/project/model/case.ts';
import { useAnswer, useCall, useHost, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { chooseDestination } from '#renderer/ui/save-file.ts';
import { ShowInFolder } from '#renderer/ui/ShowInFolder.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { openProject } from './open-project.ts';
import styles from './project.module.css';
import { pathOfRequest, REQUESTS_PATH } from './request-paths.ts';

const QUIET_MS = 400;
const MAX_FILES = 500;

/** The dialog that saves a case file to the downloads folder. It lists what the file will contain. */
export function SaveCaseDialog({ onClose }: { onClose: () => void }) {
  const [typed, setTyped] = useState('');
  const [withData, setWithData] = useState(true);
  const [withRecording, setWithRecording] = useState(true);
  const [saved, setSaved] = useState<{ path: string; bytes: number; contents: CaseContents } | null>(null);
  const [withTraces, setWithTraces] = useState(false);
  const recent = useAnswer('traces.list', withTraces ? {} : undefined);
  const traces = withTraces ? notableTraces(recent.answer?.traces ?? []) : [];
  const wish = { masks: typed.split('\n').filter((line) => line.trim() !== ''), withData, withRecording, traces };
  const { answer: plan, error, isCurrent } = useAnswer('case.plan', wish, { quietMs: QUIET_MS });
  const save = useCall('case.save');
  const write = async () => {
    const to = await chooseDestination(`${plan?.name ?? 'case'}.jetlab`);
    if (to === null) return;
    setSaved((await save.call({ ...wish, ...to, listedAt: plan?.listedAt, acceptsLoss: Boolean(plan?.loss) })) ?? null);
  };
  if (saved !== null)
    return (
      <Dialog onClose={onClose} title="Save a case" icon="download" size="lg" leave="Close">
        <Note kind="ok" role="status" title={`Saved the case, ${bytes(saved.bytes)}`}>
          <CopyValue value={saved.path} label="path of the case" /> <ShowInFolder path={saved.path} />
        </Note>
        <Contents contents={saved.contents} />
      </Dialog>
    );
  return (
    <Dialog
      onClose={onClose}
      title="Save a case"
      icon="download"
      size="lg"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={save.isBusy}
          isDisabled={plan === null || !isCurrent || (withTraces && !recent.isCurrent)}
          onPress={() => void write()}
        >
          {plan && plan.secrets.length > 0 ? 'Save with its secrets' : 'Save the case'}
        </Button>
      }
    >
      <p>One file from which somebody else gets this project, this lab and the same failure.</p>
      <div className={styles.lines}>
        <Checkbox isOn={withData} onChange={setWithData}>
          Streams and buckets
        </Checkbox>
        <Checkbox isOn={withRecording} onChange={setWithRecording}>
          Recording
        </Checkbox>
        <Checkbox isOn={withTraces} onChange={setWithTraces}>
          Traces that failed or were slow, or else the newest
        </Checkbox>
      </div>
      <Field label="Masks" help="One in each line: a field such as $.card.number or $..email, or the name of a header.">
        {(ids) => <TextArea {...ids} rows={2} value={typed} onChange={setTyped} />}
      </Field>
      {withTraces && recent.error && <ErrorNote error={recent.error} />}
      {error && <ErrorNote error={error} />}
      {plan === null && !isCurrent && <p role="status">Jetlab reads the files and the messages.</p>}
      {plan && <Contents contents={plan} />}
      {plan?.restarts && (
        <Note kind={plan.loss === null ? 'plain' : 'late'} title="The lab restarts to save its state">
          {plan.loss !== null && `${plan.loss} With a mask, Jetlab needs no restart.`}
        </Note>
      )}
      {save.error && <ErrorNote error={save.error} />}
    </Dialog>
  );
}

/**
 * Shows the contents that a case file declares. Unpacks the file only after the user confirms.
 *
 * @param given the path of the case file; empty to ask the user for one
 */
export function OpenCaseDialog({ given, onClose }: { given: string; onClose: () => void }) {
  const host = useHost();
  const [typed, setTyped] = useState(given);
  // Strip the quotes that Windows adds when it copies a path.
  const path = typed.trim().replaceAll(/^"|"$/g, '');
  const read = useAnswer('case.read', path === '' ? undefined : { path }, { quietMs: typed === given ? 0 : QUIET_MS });
  const about = read.isCurrent ? read.answer : null;
  const { isBusy, error, run } = useWork('case.open');
  const open = async () => {
    const { workspace } = await host.call('case.open', { path });
    const failed = about?.failures[0]?.path;
    await openProject(host, workspace, failed === undefined ? REQUESTS_PATH : pathOfRequest(failed));
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title="Open a case"
      icon="upload"
      size="lg"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={about === null} onPress={() => void run(open)}>
          Open in a lab of its own
        </Button>
      }
    >
      <Field
        label="Path of the file"
        help="Your lab stays as it is. Jetlab sends no request of the case, and starts none of its mocks."
      >
        {(ids) => (
          <Input
            {...ids}
            mono
            autoFocus={given === ''}
            placeholder="~/Downloads/bug.jetlab"
            value={typed}
            onChange={setTyped}
          />
        )}
      </Field>
      {read.isCurrent && read.error && <ErrorNote error={read.error} />}
      {about && <Contents contents={about} />}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}

function Contents({ contents }: { contents: CaseContents }) {
  const { name, parts, files, failures, traces = [], masks, secrets, notes } = contents;
  const remarks = [
    ...(secrets.length === 0 ? ['Jetlab found nothing that looks like a secret.'] : []),
    ...(masks.length > 0 ? [`Masked: ${masks.join(', ')}.`] : []),
    ...notes,
  ];
  return (
    <section className={styles.stack} aria-label="What is in the case">
      <h3 className="fw-semi">
        The case of <SafeText text={name} />
      </h3>
      <ul className={styles.lines}>
        {parts.map(({ what, bytes: size }, i) => (
          <li key={i}>
            <Sized text={what} size={size} />
            {i === 0 && files.length > 0 && (
              <ul className={styles.files} tabIndex={0} aria-label="Files of the project">
                {files.slice(0, MAX_FILES).map((file) => (
                  <li key={file.path} className="mono">
                    <Sized text={file.path} size={file.bytes} />
                  </li>
                ))}
                {files.length > MAX_FILES && <li>and {count(files.length - MAX_FILES)} more</li>}
              </ul>
            )}
          </li>
        ))}
      </ul>
      <Lines
        title="Not as expected in the last run"
        kind="plain"
        lines={failures.map(({ path, reasons }) => `${path}: ${reasons.join('; ')}`)}
      />
      {traces.length > 0 && (
        <ul className={styles.files} tabIndex={0} aria-label="Payloads in the traces">
          {traces.flatMap(({ title, payloads }, i) =>
            payloads.map((payload, k) => (
              <li key={`${i} ${k}`} className="mono breaks">
                <SafeText text={`${title}: ${payload}`} />
              </li>
            )),
          )}
        </ul>
      )}
      <Lines title="Looks like a secret" kind="late" lines={secrets} />
      <ul className="text-2 fs-12">
        {remarks.map((remark, i) => (
          <li key={i}>
            <SafeText text={remark} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Sized({ text, size }: { text: string; size: number | null }) {
  return (
    <span className="line">
      <SafeText text={text} className="grow" />
      {size !== null && <span className="mono text-3 fs-12">{bytes(size)}</span>}
    </span>
  );
}

function Lines({ title, kind, lines }: { title: string; kind: 'late' | 'plain'; lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <Note kind={kind} title={title}>
      <SafeText text={lines.join('; ')} />
    </Note>
  );
}
