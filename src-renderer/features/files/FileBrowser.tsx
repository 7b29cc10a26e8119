import type { KeyboardEvent, ReactNode } from 'react';
import { redirect } from '#renderer/state/route.ts';
import { cx } from '#renderer/ui/cx.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { useDrafts } from './drafts.ts';
import styles from './FileBrowser.module.css';
import { focusByArrow } from './focus-by-arrow.ts';
import { keepInView } from './keep-in-view.ts';

interface FileRow {
  path: string;
  title: string;
  /** The file's state, shown beside its title. */
  state?: ReactNode;
  below: ReactNode;
}

interface FileBrowserProps {
  label: string;
  /** Content shown above the list. */
  head?: ReactNode;
  groups: readonly { title: string | null; rows: readonly FileRow[] }[];
  /** The path of the open file. */
  open: string | null;
  isNarrow?: boolean;
  /** The view of the open file, shown to the right of the list. */
  children: ReactNode;
}

/**
 * Shows a list of files on the left and the open file on the right. The list is one tab stop, in which the arrow keys,
 * Home and End move between files.
 */
export function FileBrowser({ label, head, groups, open, isNarrow = false, children }: FileBrowserProps) {
  const drafts = useDrafts((state) => state.drafts);
  const paths = groups.flatMap(({ rows }) => rows.map(({ path }) => path));
  const tabStop = paths.find((path) => path === open) ?? paths[0];
  const onKeyDown = (event: KeyboardEvent) => {
    const path = paths[focusByArrow(event, 'a') ?? -1];
    if (path !== undefined) redirect(path);
  };
  return (
    <div className={cx(styles.columns, isNarrow && styles.narrow)}>
      <div className={styles.left}>
        {head}
        <nav className={styles.list} aria-label={label} onKeyDown={onKeyDown}>
          {groups.map((group) => (
            <section key={group.title} aria-label={group.title ?? undefined}>
              {group.title !== null && (
                <h2 className={styles.heading}>
                  {group.title} <span className="text-3 fw-regular">{group.rows.length}</span>
                </h2>
              )}
              <ul>
                {group.rows.map(({ path, title, state, below }) => (
                  <li key={path}>
                    <a
                      ref={path === open ? keepInView : null}
                      href={path}
                      className={cx(styles.entry, path === open && styles.open)}
                      aria-current={path === open ? 'true' : undefined}
                      tabIndex={path === tabStop ? 0 : -1}
                      onClick={(event) => {
                        event.preventDefault();
                        redirect(path);
                      }}
                    >
                      <span className="fw-medium">
                        <SafeText text={title} />
                      </span>
                      <span className="text-2 fs-12 line">
                        {drafts[path] !== undefined && <span>changed</span>}
                        {state}
                      </span>
                      <span className={styles.below}>{below}</span>
                    </a>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </nav>
      </div>
      <div className="fill-column">{children}</div>
    </div>
  );
}
