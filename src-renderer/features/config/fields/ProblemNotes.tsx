import { Button } from '#renderer/ui/Button.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { problemId, type FormProblem } from '../problem.ts';
import styles from './ProblemNotes.module.css';

interface ProblemNotesProps {
  problems: readonly FormProblem[];
  onWay: (problem: FormProblem, patch: Readonly<Record<string, unknown>>) => void;
  /** Whether to show errors too. They normally appear next to their field, so set this if that field is not visible. */
  showErrors: boolean;
}

/** Shows a field's advice with its remedies, below the field that caused it. */
export function ProblemNotes({ problems, onWay, showErrors }: ProblemNotesProps) {
  const shown = problems.filter((problem) => showErrors || problem.severity === 'advice' || problem.ways?.length);
  return shown.map((problem) => {
    // Draw the first remedy as an outlined button, and the others as quiet ones.
    const remedies = problem.ways?.map((remedy, index) => (
      <Button
        key={remedy.label}
        size="sm"
        variant={index === 0 ? 'outline' : 'quiet'}
        className={styles.way}
        onPress={() => onWay(problem, remedy.patch)}
      >
        {remedy.label}
      </Button>
    ));
    return (
      <Note
        key={problemId(problem)}
        kind={problem.severity === 'error' ? 'down' : 'late'}
        title={problem.title}
        className={styles.note}
        actions={remedies && remedies.length > 0 ? remedies : undefined}
      >
        {problem.text}
        {problem.severity === 'error' && problem.code !== undefined && ` (${problem.code})`}
      </Note>
    );
  });
}
