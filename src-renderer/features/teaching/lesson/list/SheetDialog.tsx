import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { readText } from '#renderer/ui/read-text.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { readCsv } from './read-csv.ts';
import styles from './SheetDialog.module.css';

const MAX_SHOWN = 100;

/** Preview of every learner's progress, predictions and measurements, to save as a table or a page. */
export function SheetDialog({ onClose }: { onClose: () => void }) {
  const host = useHost();
  const [text, setText] = useState<string | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  const [files, setFiles] = useState<{ name: string; text: string }[]>([]);
  useEffect(() => {
    host.call('lesson.sheet', { format: 'csv', files }).then(
      (sheet) => {
        setText(sheet.text);
        setError(null);
      },
      (thrown: unknown) => setError(toErrorData(thrown, 'lesson.sheet')),
    );
  }, [host, files]);
  const save = async (format: 'csv' | 'html') => {
    const sheet = await host.call('lesson.sheet', { format, files });
    void saveFile(sheet.file, sheet.text);
  };
  const collect = async (chosen: readonly File[]) => {
    try {
      const read = await Promise.all(chosen.map(async (file) => ({ name: file.name, text: await readText(file) })));
      setFiles([...files, ...read]);
    } catch (error) {
      toastRefusal(error, 'lesson.sheet');
    }
  };
  return (
    <Dialog
      onClose={onClose}
      title="Class sheet"
      icon="users"
      size="xl"
      leave="Close"
      footer={
        <>
          <Button size="lg" icon="download" onPress={() => void callOrToast('lesson.sheet', save('html'))}>
            Save as a page
          </Button>
          <Button
            size="lg"
            variant="primary"
            icon="download"
            onPress={() => void callOrToast('lesson.sheet', save('csv'))}
          >
            Save as CSV
          </Button>
        </>
      }
    >
      <p className={styles.lead}>
        Progress, predictions and measurements of{' '}
        {files.length === 0 ? 'every learner in this workspace' : `the learners in ${counted(files.length, 'file')}`}.
        The page opens in any browser, without a network.
      </p>
      <div className="chips">
        <FileButton accept=".json" multiple onChoose={(...chosen) => void callOrToast('lesson.sheet', collect(chosen))}>
          Add progress files…
        </FileButton>
        {files.length > 0 && <Button onPress={() => setFiles([])}>Show this workspace</Button>}
      </div>
      {error && <ErrorNote error={error} />}
      {text === null && !error && <Skeleton width="60%" />}
      {text !== null && <Preview rows={readCsv(text, MAX_SHOWN + 1)} />}
    </Dialog>
  );
}

function Preview({ rows }: { rows: readonly string[][] }) {
  const [head, ...body] = rows;
  if (!head || body.length === 0)
    return <p className={styles.lead}>Nobody has started a lesson yet. Results will appear here.</p>;
  return (
    <div className={styles.scroll} tabIndex={0} role="region" aria-label="Preview of the class sheet">
      <table className={styles.table}>
        <TableHead titles={head} />
        <tbody>
          {body.map((row, at) => (
            <tr key={at}>
              {row.map((cell, index) => (
                <td key={index}>
                  <SafeText text={cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {body.length === MAX_SHOWN && (
        <p className={styles.lead}>The first {counted(MAX_SHOWN, 'row')}. The file contains all of them.</p>
      )}
    </div>
  );
}
