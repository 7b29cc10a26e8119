import type { ExperimentEntry, LabNeed, RunSummary } from '#broker/experiment/model/experiment.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { FileButtons } from '#renderer/features/files/FileButtons.tsx';
import { useFileText, type FileText } from '#renderer/features/files/use-file-text.ts';
import { YamlEditor } from '#renderer/features/files/YamlEditor.tsx';
import { useAnswer, useHost } from '#renderer/host/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { onEntry, startExperiment } from '../experiment-actions.tsx';
import { LIST_PATH, pathOfFile } from '../lab-path.ts';
import { EarlierRuns } from '../run/EarlierRuns.tsx';
import { describeVerdict } from '../run/format.ts';
import { Waiting } from '../Waiting.tsx';
import { freeFileName } from './entry-list.ts';
import styles from './FileDetail.module.css';
import { paragraphsOf } from './paragraphs.ts';

interface FileDetailProps {
  entry: ExperimentEntry;
  runs: readonly RunSummary[];
}

const NEEDS: Record<LabNeed, string> = {
  regions: 'needs a lab with two regions',
  edge: 'needs a lab with an edge',
  passwords: 'not in a lab with an operator',
  tls: 'needs a lab with TLS',
};

/** Shows one experiment: its hypothesis and explanation, the editor for its file, and its earlier runs. */
export function FileDetail({ entry, runs }: FileDetailProps) {
  const { text, isChanged, problems, isChecking, error, change } = useExperimentText(entry);
  const warnings = useAnswer('experiment.warnings', text === null ? undefined : { text }, { quietMs: 250 });
  // Warnings are listed with the problems, but do not keep the experiment from running.
  const listed = problems?.length === 0 ? (warnings.isCurrent ? warnings.answer : null) : problems;
  const expected = entry.expected ? describeVerdict(entry.expected) : null;
  return (
    <section className="fill-column" aria-label={entry.name}>
      <div className={styles.words} tabIndex={0} role="group" aria-label="Hypothesis and explanation">
        <h2>{entry.name}</h2>
        <p className="chips">
          {expected && (
            <Chip kind={expected.tone} icon={expected.icon}>
              expected: {expected.text.toLowerCase()}
            </Chip>
          )}
          {entry.destructive && (
            <Chip kind="down" icon="warn">
              asks before it runs
            </Chip>
          )}
          {entry.needs.map((need) => (
            <Chip key={need}>{NEEDS[need]}</Chip>
          ))}
        </p>
        <p className={styles.hypothesis}>{entry.hypothesis}</p>
        {paragraphsOf(entry.explanation).map((paragraph) => (
          <p key={paragraph} className={styles.explanation}>
            {paragraph}
          </p>
        ))}
      </div>
      <header className={styles.bar}>
        <span className="mono">{entry.file}</span>
        <span>
          {isChanged
            ? 'Not saved. Run uses the text as it is here.'
            : entry.from === 'catalogue'
              ? 'From the catalogue. You can change it, run it, and save your changes as a copy.'
              : 'Your own file.'}
        </span>
      </header>
      {error && <ErrorNote error={error} />}
      {text === null && !error && <Waiting what="the file" />}
      {text !== null && (
        <YamlEditor
          label={`Text of ${entry.file}`}
          text={text}
          onChange={change}
          problems={listed}
          isChecking={isChecking || !warnings.isCurrent}
        />
      )}
      <EarlierRuns name={entry.name} runs={runs} max={2} />
    </section>
  );
}

/** The buttons that remove, save and run the open file. */
export function FileActions({ entry, entries }: { entry: ExperimentEntry; entries: readonly ExperimentEntry[] }) {
  const host = useHost();
  const shown = useExperimentText(entry);
  const save = async (text: string) => {
    const file = entry.from === 'workspace' ? entry.file : freeFileName(entry.file, entries);
    await host.call('experiment.save', { file, text });
    return { file, path: pathOfFile({ from: 'workspace', file }) };
  };
  const remove = () => host.call('experiment.remove', { file: entry.file });
  return (
    <>
      <FileButtons entry={entry} text={shown} canSave save={save} remove={remove} list={LIST_PATH} />
      <ActionButton
        action={startExperiment}
        context={{ ...onEntry(entry), problems: shown.problems?.length ?? 0 }}
        words="label"
        variant="primary"
      />
    </>
  );
}

function useExperimentText(entry: ExperimentEntry): FileText {
  const host = useHost();
  return useFileText({
    path: pathOfFile(entry),
    entry,
    read: () => host.call('experiment.read', { file: entry.file, from: entry.from }),
    check: (text) => host.call('experiment.check', { text }),
  });
}
