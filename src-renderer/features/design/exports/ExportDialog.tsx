import { useMemo, useState } from 'react';
import { formatFew } from '#basics/text/count.ts';
import { withKept } from '#features/design/model/compare/compare.ts';
import type { Design } from '#features/design/model/document.ts';
import { environmentNames, inEnvironment } from '#features/design/model/environment.ts';
import { differencesOfExport } from '#features/design/model/export/differences.ts';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { leavesOut } from '#features/design/model/text/read-design.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { savePng } from '#renderer/ui/save-image.ts';
import { Select } from '#renderer/ui/Select.tsx';
import { useDesign } from '../document/design-state.ts';
import { EnvironmentSelect } from '../parts/EnvironmentSelect.tsx';
import styles from './ExportDialog.module.css';

interface ExportDialogProps {
  design: Design;
  format?: Format;
  onClose: () => void;
}

/** The export formats plus PNG. The PNG is rendered from the SVG export, which is possible only in a window. */
const ALL = { ...EXPORTS, png: { ...EXPORTS.svg, title: 'System map as PNG', fileName: 'system.png' } };
type Format = keyof typeof ALL;

const FORMATS = Object.entries(ALL).map(([id, one]) => ({
  id: id as Format,
  label: one.title,
  detail: one.fileName,
}));

/** Shows, copies or saves the design in the format of another tool. */
export function ExportDialog({ design, format = 'nats-cli', onClose }: ExportDialogProps) {
  const [chosen, setChosen] = useState(format);
  const [environment, setEnvironment] = useState<string | null>(null);
  const { title, fileName } = ALL[chosen];
  const isImage = chosen === 'svg' || chosen === 'png';
  const id = useDesign((state) => state.id);
  const asked = id === null || environment !== null ? undefined : { design: { id }, environment };
  const { answer: compared, error, isCurrent } = useAnswer('design.compare', asked);
  const isComparing = asked !== undefined && !isCurrent && !isImage;
  const kept = useMemo(
    () => (environment === null ? (compared?.differences.filter((one) => one.kept) ?? []) : []),
    [compared, environment],
  );
  const made = useMemo(() => {
    try {
      const planned = environment === null ? withKept(design, kept) : inEnvironment(design, environment);
      const differences = chosen === 'png' ? [] : differencesOfExport(planned, chosen);
      return { text: ALL[chosen].text(planned), differences, wrong: null };
    } catch (thrown) {
      return { text: '', differences: [], wrong: thrown instanceof Error ? thrown.message : String(thrown) };
    }
  }, [chosen, design, environment, kept]);
  const isIncomplete = useMemo(() => leavesOut(design), [design]);
  const copy = async () =>
    announce((await copyText(made.text)) ? `Copied ${title}` : 'The clipboard is not available.');
  const save = async () => {
    if (chosen === 'png') return savePng(fileName, made.text);
    void saveFile(fileName, made.text);
  };
  return (
    <Dialog
      onClose={onClose}
      title="Export"
      icon="download"
      size="lg"
      footer={
        <>
          <Button size="lg" icon="copy" isDisabled={chosen === 'png' || isComparing} onPress={() => void copy()}>
            Copy
          </Button>
          <Button size="lg" variant="primary" icon="download" isDisabled={isComparing} onPress={() => void save()}>
            {`Save ${fileName}`}
          </Button>
        </>
      }
    >
      <div className="stack">
        <Select label="Format" options={FORMATS} value={chosen} onChange={setChosen} />
        {environmentNames(design).length > 0 && (
          <EnvironmentSelect design={design} value={environment} onChange={setEnvironment} />
        )}
        {isIncomplete && (
          <Note kind="late" title="The design has invalid values">
            The export does not contain them. Open the Text view to see and correct them.
          </Note>
        )}
        {kept.length > 0 && (
          <Note kind="plain" title="With values from the cluster">
            The design leaves out{' '}
            {formatFew(
              kept.flatMap(({ name, kept: values = {} }) => Object.keys(values).map((field) => `${field} of ${name}`)),
            )}
            . An apply keeps them, so the export has them too.
          </Note>
        )}
        {asked && error && !isImage && (
          <Note kind="plain" title="Without values from the cluster">
            {error.message} A setting that the design leaves out has its default in the export.
          </Note>
        )}
        {made.differences.length > 0 && (
          <Note kind="late" title="The export differs from the design">
            {made.differences.join(' ')}
          </Note>
        )}
        {isImage && made.wrong === null ? (
          <figure className={styles.picture}>
            <img src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(made.text)}`} alt={title} />
            <figcaption>The whole system by domain. The System view saves any part, as you see it there.</figcaption>
          </figure>
        ) : made.wrong === null ? (
          <CodeEditor
            label={`${title} of the design`}
            value={made.text}
            language={fileName.endsWith('.json') ? 'json' : fileName.endsWith('.yaml') ? 'yaml' : 'text'}
            readOnly
            lines={18}
          />
        ) : (
          <Note kind="down" title="This format cannot contain the design">
            {made.wrong}
          </Note>
        )}
      </div>
    </Dialog>
  );
}
