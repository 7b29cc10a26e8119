import type { Caller } from '#broker/observe/call/model/call-log.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { callsPath } from '#renderer/state/paths.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clock } from '#renderer/ui/times.ts';
import { filterCalls } from './calls-store.ts';
import styles from './ProgramsTab.module.css';

/** A card for each program, the connected ones first. Pressing one shows only its calls, and pressing it again shows all. */
export function ProgramCards({ programs, chosen }: { programs: readonly Caller[]; chosen: string | null }) {
  return (
    <nav className={styles.cards} aria-label="Programs">
      {programs
        .toSorted((a, b) => (b.endedAt ?? Infinity) - (a.endedAt ?? Infinity) || 0)
        .map((program) => {
          const { name, language, version, nodes, endedAt, unreadable, calls, errors } = program;
          const isChosen = name === chosen;
          return (
            <PathLink
              key={name}
              to={callsPath(isChosen ? undefined : name)}
              onGo={() => filterCalls({})}
              className={cx(styles.card, isChosen && styles.chosen)}
              aria-current={isChosen ? 'page' : undefined}
            >
              <SafeText text={name} className={styles.name} />
              <span className={styles.state}>
                <span className={endedAt === null ? styles.connected : 'text-3'}>
                  <Icon name={endedAt === null ? 'check' : 'stop'} size={12} />
                  {endedAt === null ? `On ${[...new Set(nodes)].join(', ')}` : `Ended ${clock(endedAt)}`}
                </span>
                {errors > 0 && (
                  <span className={styles.errors}>
                    <Icon name="error" size={12} />
                    {counted(errors, 'error')}
                  </span>
                )}
              </span>
              <SafeText
                text={[
                  unreadable === null ? counted(calls, 'call') : 'Not read',
                  [language, version].filter(Boolean).join(' '),
                ]
                  .filter(Boolean)
                  .join(' · ')}
                className={styles.about}
              />
            </PathLink>
          );
        })}
    </nav>
  );
}
