import { mayPublish, maySubscribe, type Decision } from '#basics/subject/permission.ts';
import { permissionsOf } from '#features/design/model/match/match-test.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';

/** Shows what each role may do with a subject, and which of its allow or deny entries decides that. */
export function Permissions({ model, subject }: { model: DesignModel; subject: string }) {
  const { roles } = model.design;
  if (roles.length === 0) return null;
  const pattern = toPattern(subject);
  return (
    <Section title="Permissions">
      <table className={styles.table}>
        <thead className="visually-hidden">
          <tr>
            <th scope="col">Role</th>
            <th scope="col">Publish</th>
            <th scope="col">Subscribe</th>
          </tr>
        </thead>
        <tbody>
          {roles.map((role) => (
            <tr key={role.name}>
              <th scope="row">
                <button
                  type="button"
                  className={styles.token}
                  onClick={() => useDesign.getState().choose({ kind: 'role', name: role.name })}
                >
                  {role.name}
                </button>
              </th>
              <td>
                <Decided word="publish" decision={mayPublish(permissionsOf(role), pattern)} />
              </td>
              <td>
                <Decided word="subscribe" decision={maySubscribe(permissionsOf(role), pattern)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}

const because: Record<Decision['because'], string> = {
  'no-permissions': 'no permissions set, so everything is allowed',
  allow: 'allowed',
  'not-in-allow': 'not in the allowed subjects',
  deny: 'denied',
  response: 'allowed as a reply',
};

export function Decided({ word, decision }: { word: string; decision: Decision }) {
  const why = `${because[decision.because]}${decision.by === null ? '' : ` by ${decision.by}`}${decision.except.length > 0 ? `, without ${decision.except.join(', ')}` : ''}`;
  return (
    <span className={cx(styles.decided, decision.allowed ? 'text-ok' : 'text-down')} title={why}>
      <Icon name={decision.allowed ? 'check' : 'close'} size={12} label={decision.allowed ? 'may' : 'may not'} /> {word}
    </span>
  );
}
