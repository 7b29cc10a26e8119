import type { FileProblem } from '#basics/yaml/file-problem.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './Import.module.css';

interface FileProblemsProps {
  file: string;
  problems: readonly FileProblem[];
}

/** What is wrong with a file: each problem with its line and the reason. */
export function FileProblems({ file, problems }: FileProblemsProps) {
  return (
    <ul className={styles.problems} aria-label={`Problems of ${file}`}>
      {problems.map((problem, index) => (
        <li key={index}>
          <span className="text-2 tabular">
            line {problem.line}, column {problem.column}
          </span>
          <span>
            {problem.field !== '' && (
              <b className="mono">
                <SafeText text={problem.field} />
              </b>
            )}{' '}
            <SafeText text={problem.text} />
          </span>
        </li>
      ))}
    </ul>
  );
}
