import { visibleText } from '#basics/text/visible-text.ts';
import type { CallMistake } from '#broker/observe/call/model/call-log.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { filterCalls, useCalls } from './calls-store.ts';
import styles from './ProgramsTab.module.css';

/** The mistakes that the calls show, each with a way to the calls that prove it. */
export function Mistakes({ mistakes }: { mistakes: readonly CallMistake[] }) {
  const shown = useCalls((view) => view.evidence?.title);
  if (mistakes.length === 0) return null;
  return (
    <ul className={styles.mistakes} aria-label="Mistakes">
      {mistakes.map(({ kind, program, target, text, advice, calls }) => {
        const title = `${kind} ${program} ${target}`;
        const ids = calls.map(({ id }) => id);
        const toggle = () =>
          filterCalls(shown === title ? {} : { evidence: { title, ids }, selected: ids.at(-1) ?? null });
        return (
          <li key={title}>
            <Icon name="warn" size={14} />
            <p>
              {visibleText(text)} <span className="text-3">{visibleText(advice)}</span>
            </p>
            <Button size="sm" variant="quiet" aria-pressed={shown === title} onPress={toggle}>
              {shown === title ? 'Show all' : 'Show calls'}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}
