import type { Isolation, Pair, Reached } from '#features/design/model/isolation/isolation.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './IsolationView.module.css';

interface MatrixProps {
  roles: Isolation['roles'];
  pairs: readonly Pair[];
  chosen: Pick<Pair, 'who' | 'whose'> | null;
  onChoose: (pair: Pair) => void;
}

/**
 * The maximum number of roles in the table, because more would be unreadable. Beyond it, the table keeps the roles with
 * the most unplanned accesses.
 */
const MAX_ROLES = 40;

/**
 * The table of access between roles. Each cell shows what the role of its row can do with the subjects of the role of
 * its column.
 */
export function Matrix({ roles, pairs, chosen, onChoose }: MatrixProps) {
  const found = new Map(pairs.map((pair) => [`${pair.who}\n${pair.whose}`, pair]));
  const reach = (name: string) =>
    pairs.reduce((sum, pair) => sum + (pair.who === name ? pair.reads.more + pair.writes.more : 0), 0);
  const shown =
    roles.length <= MAX_ROLES ? roles : roles.toSorted((a, b) => reach(b.name) - reach(a.name)).slice(0, MAX_ROLES);
  return (
    <div className={styles.matrix}>
      <table>
        <caption className="visually-hidden">What each role can do with the subjects of the others</caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">Role</span>
            </th>
            {shown.map(({ name }) => (
              <th key={name} scope="col" title={name}>
                of {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(({ name, account }) => (
            <tr key={name}>
              <th scope="row" title={account === '' ? name : `${name}, account ${account}`}>
                {name}
              </th>
              {shown.map((whose) => {
                const pair = found.get(`${name}\n${whose.name}`);
                if (whose.name === name) {
                  return (
                    <td key={whose.name} className={styles.self}>
                      <span className="visually-hidden">its own</span>
                    </td>
                  );
                }
                if (!pair) {
                  return (
                    <td key={whose.name} className="text-3">
                      apart
                    </td>
                  );
                }
                const isOpen = pair.reads.more + pair.writes.more > 0;
                const isChosen = chosen?.who === name && chosen.whose === whose.name;
                return (
                  <td key={whose.name}>
                    <button
                      type="button"
                      aria-pressed={isChosen}
                      className={cx(styles.cell, isOpen && 'text-late', isChosen && styles.chosen)}
                      onClick={() => onChoose(pair)}
                    >
                      <Icon name={isOpen ? 'warn' : 'check'} size={12} />
                      {[words('reads', pair.reads), words('writes', pair.writes)].filter(Boolean).join(', ')}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {roles.length > MAX_ROLES && (
        <p className="text-3 fs-11">{count(roles.length - MAX_ROLES)} more roles are not in this table.</p>
      )}
    </div>
  );
}

function words(verb: string, { planned, more }: Reached): string {
  return planned + more === 0 ? '' : `${verb} ${count(planned + more)}`;
}
