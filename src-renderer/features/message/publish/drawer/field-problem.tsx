import type { PublishProblem } from '#features/message/model/publish-draft.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from '../PublishDrawer.module.css';

/** Shows the error or warning for one field of the message, if it has one. */
export function FieldProblem({
  problems,
  field,
  id,
}: {
  problems: readonly PublishProblem[];
  field: string;
  id?: string;
}) {
  const found = problems.find((problem) => problem.field === field);
  if (found === undefined) return null;
  return (
    <p className={cx(styles.note, found.severity === 'error' ? 'text-down' : 'text-late')} id={id}>
      <Icon name={found.severity === 'error' ? 'error' : 'warn'} size={14} />
      {found.text}
    </p>
  );
}

export function isWrong(problems: readonly PublishProblem[], field: string): boolean {
  return problems.some((problem) => problem.field === field && problem.severity === 'error');
}
