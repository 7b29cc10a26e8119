import { useMemo, useState } from 'react';
import type { FileProblem } from '#basics/yaml/file-problem.ts';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import type { CodeEditorProps } from '#renderer/ui/code-editor/editor-text.ts';
import { offsetOf, wordAt } from '#renderer/ui/code-editor/text-position.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './YamlEditor.module.css';

interface YamlEditorProps {
  label: string;
  text: string;
  onChange: (text: string) => void;
  /** `null` if the text is not checked yet, or if the check has failed. */
  problems: readonly FileProblem[] | null;
  /** Whether `problems` are those of an earlier text. They stay listed, but “No problems” does not. */
  isChecking: boolean;
  complete?: CodeEditorProps['complete'];
}

/**
 * An editor for a YAML file, with a list of the file's problems below it. Each problem links to its position in the
 * text.
 */
export function YamlEditor({ label, text, onChange, problems, isChecking, complete }: YamlEditorProps) {
  const [goTo, setGoTo] = useState<{ at: number } | null>(null);
  const marks = useMemo(
    () =>
      (problems ?? []).map((problem) => ({
        ...wordAt(text, offsetOf(text, problem.line, problem.column)),
        severity: 'error' as const,
        text: problem.text,
      })),
    [problems, text],
  );
  return (
    <>
      <CodeEditor
        label={label}
        language="yaml"
        value={text}
        onChange={onChange}
        problems={marks}
        goTo={goTo}
        complete={complete}
      />
      <ProblemList
        problems={isChecking && !problems?.length ? null : problems}
        isChecking={isChecking}
        onChoose={({ line, column }) => setGoTo({ at: offsetOf(text, line, column) })}
      />
    </>
  );
}

interface ProblemListProps {
  problems: YamlEditorProps['problems'];
  isChecking: boolean;
  onChoose: (problem: FileProblem) => void;
}

/** Lists the problems found in the YAML text. Clicking a problem moves the editor to its position. */
function ProblemList({ problems, isChecking, onChoose }: ProblemListProps) {
  const hasProblems = problems !== null && problems.length > 0;
  const unknown = isChecking ? 'Checking…' : 'Not checked';
  return (
    <section className={styles.problems} aria-label="Problems">
      <p role="status" className={cx(styles.count, hasProblems && styles.down)}>
        {problems !== null && <Icon name={hasProblems ? 'error' : 'check'} size={14} />}
        {hasProblems ? counted(problems.length, 'problem') : problems ? 'No problems' : unknown}
      </p>
      {hasProblems && (
        <ul>
          {problems.map((problem, i) => (
            <li key={i}>
              <button type="button" onClick={() => onChoose(problem)}>
                <span className={styles.place}>
                  line {problem.line}, column {problem.column}
                </span>
                {problem.field && <b className="mono">{problem.field}</b>} {problem.text}
              </button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
