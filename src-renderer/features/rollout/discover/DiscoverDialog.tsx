import { useState } from 'react';
import type { OutputOf } from '#features/contracts.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { createDesign } from '#renderer/features/design/document/design-files.ts';
import { FormFoot } from '#renderer/features/design/parts/FormFoot.tsx';
import { useCall, type HostClient } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { confirmInferences } from './confirm-inferences.ts';
import styles from './DiscoverDialog.module.css';

type Discovered = OutputOf<'design.discover'>;

/** Creates a design from the running cluster. The user confirms or names each placeholder that Jetlab suggests. */
export function DiscoverDialog({ host, onClose }: { host: HostClient; onClose: () => void }) {
  const [name, setName] = useState('discovered');
  const [seconds, setSeconds] = useState('5');
  const [names, setNames] = useState<Readonly<Record<string, string>>>({});
  const [kept, setKept] = useState<ReadonlySet<string>>(new Set());
  const [found, setFound] = useState<Discovered | null>(null);
  const call = useCall('design.discover');
  const length = Number(seconds);
  const isLength = Number.isFinite(length) && length >= 0 && length <= 30;

  const runDiscovery = async () => {
    if (!isLength) return;
    const answer = await call.call({ seconds: length, name: name.trim() || 'discovered' });
    if (answer) setFound(answer);
  };
  const create = () => {
    if (!found) return;
    const { design } = parseDesign(found.text);
    if (!design) return;
    const confirmed = confirmInferences(design, found.inferences, { names, literal: kept });
    onClose();
    void createDesign(host, name.trim() || 'discovered', printDesign(confirmed));
  };

  return (
    <Dialog onClose={onClose} title="Create a design from the cluster" icon="search" size="lg">
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (found) create();
          else void runDiscovery();
        }}
      >
        {call.error && <ErrorNote error={call.error} />}
        <Field label="Name">{(ids) => <Input {...ids} value={name} onChange={setName} />}</Field>
        {!found && (
          <>
            <Field
              label="Listen to traffic for"
              error={isLength ? null : 'Enter 0 to 30 seconds.'}
              help="Jetlab reads the subjects of all streams. During this time it also listens to published messages."
            >
              {(ids) => <Input {...ids} mono unit="s" value={seconds} onChange={setSeconds} />}
            </Field>
            <FormFoot onLeave={onClose} submit="Analyse cluster" busy={call.isBusy} />
          </>
        )}
        {found && (
          <>
            <p className={styles.seen}>
              Jetlab found {counted(found.seen.subjects, 'subject')} in {counted(found.seen.messages, 'message')}.
            </p>
            {found.inferences.length === 0 ? (
              <Note kind="plain" title="No placeholders found">
                The design will use all tokens exactly as found.
              </Note>
            ) : (
              <table className={styles.table}>
                <TableHead titles={['Placeholder', 'Position', 'Name', 'Type', 'Values']} />
                <tbody>
                  {found.inferences.map((inference) => (
                    <tr key={inference.path}>
                      <td>
                        <label>
                          <input
                            type="checkbox"
                            checked={!kept.has(inference.name)}
                            aria-label={`${inference.path} is a placeholder`}
                            onChange={(event) => {
                              const next = new Set(kept);
                              if (event.target.checked) next.delete(inference.name);
                              else next.add(inference.name);
                              setKept(next);
                            }}
                          />
                        </label>
                      </td>
                      <td className="mono" title={inference.because}>
                        {inference.path}
                      </td>
                      <td>
                        <Input
                          mono
                          size="sm"
                          aria-label={`Name of ${inference.path}`}
                          value={names[inference.name] ?? inference.name}
                          onChange={(text) => setNames({ ...names, [inference.name]: text })}
                        />
                      </td>
                      <td>
                        {inference.type}, {count(inference.distinct)}
                      </td>
                      <td className={cx('mono', styles.values)}>{inference.values.join(' ')}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            )}
            <p className={styles.seen}>
              If you do not select a placeholder, the design gets one branch for each value found, up to 24.
            </p>
            <FormFoot leave="Analyse again" onLeave={() => setFound(null)} submit="Create design" />
          </>
        )}
      </form>
    </Dialog>
  );
}
