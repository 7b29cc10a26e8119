import type { ReactNode } from 'react';
import styles from './EmptyScreen.module.css';
import { Icon, type IconName } from './Icon.tsx';

interface EmptyScreenProps {
  icon: IconName;
  title: string;
  /** A text that explains the purpose of the items that the screen will list. */
  children: ReactNode;
  /** The buttons below the text: at most one primary button, and one that offers an example. */
  actions?: ReactNode;
  /** A made-up table like the one that the screen will show: the column titles, then a few rows. */
  preview: readonly (readonly string[])[];
}

/**
 * Fills a screen that has nothing to list yet. Shows what is missing, buttons for the next step, and an example table.
 */
export function EmptyScreen({ icon, title, children, actions, preview: [titles = [], ...rows] }: EmptyScreenProps) {
  return (
    <section className={styles.screen}>
      <Icon name={icon} size={20} className="text-3" />
      <h2>{title}</h2>
      <p>{children}</p>
      {actions && <div className={styles.actions}>{actions}</div>}
      {/* Hidden from screen readers, which would read the made-up rows as data. */}
      <table className={styles.preview} aria-hidden>
        <caption>An example of what you will see here</caption>
        <thead>
          <tr>
            {titles.map((text) => (
              <th key={text}>{text}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.join()}>
              {row.map((text, column) => (
                <td key={titles[column]}>{text}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
