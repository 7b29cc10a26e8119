import { LAB_USER, type Access, type AccessAccount, type AccessUser } from '#broker/cluster/access/model/access.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { focusNewField } from '#renderer/ui/screen-focus.ts';
import { Select } from '#renderer/ui/Select.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from './access.module.css';
import { ListInput } from './ListInput.tsx';

interface UserTableProps {
  access: Access;
  onChange: (accounts: AccessAccount[]) => void;
}

const SIDES = ['publish', 'subscribe'] as const;

/** The users of all accounts with their permissions, one row each. */
export function UserTable({ access: { accounts, mode }, onChange }: UserTableProps) {
  const isOperator = mode === 'operator';
  const replace = (home: number, at: number, next: AccessUser[]) =>
    onChange(
      accounts.map((account, index) =>
        index === home ? { ...account, users: account.users.toSpliced(at, 1, ...next) } : account,
      ),
    );
  const move = (home: number, at: number, to: string) => {
    const user = accounts[home]?.users[at];
    if (user === undefined || accounts[home]?.name === to) return;
    onChange(
      accounts.map((account, index) => {
        if (index === home) return { ...account, users: account.users.toSpliced(at, 1) };
        return account.name === to ? { ...account, users: [...account.users, user] } : account;
      }),
    );
  };
  const add = () => {
    const taken = new Set(accounts.flatMap(({ users }) => users.map(({ name }) => name)));
    let number = 1;
    while (taken.has(`user-${number}`)) number += 1;
    const fresh: AccessUser = { name: `user-${number}`, login: 'password', expires: null };
    onChange(
      accounts.map((account, index) => (index === 0 ? { ...account, users: [...account.users, fresh] } : account)),
    );
  };
  return (
    <section className={styles.block} aria-labelledby="users">
      <header className={styles.head}>
        <h2 id="users">Users</h2>
        <Button icon="plus" onPress={() => focusNewField(add)}>
          Add a user
        </Button>
      </header>
      <div className={styles.table}>
        <table>
          <TableHead
            titles={[
              'Name',
              'Account',
              isOperator ? 'Credentials end' : 'Login',
              'May publish',
              'but not',
              'May subscribe',
              'but not',
              'Answers requests',
            ]}
            hasActions
          />
          <tbody>
            <tr>
              <td className="mono">{LAB_USER}</td>
              <td className="mono">LAB</td>
              <td className="text-2">{isOperator ? 'never' : `password ${LAB_USER}`}</td>
              <td colSpan={6} className="text-2">
                everything. Jetlab logs in as this user too.
              </td>
            </tr>
            {accounts.flatMap(({ name: account, users }, home) =>
              users.map((user, at) => {
                const set = (part: Partial<AccessUser>) => replace(home, at, [{ ...user, ...part }]);
                return (
                  <tr key={`${home}/${at}`}>
                    <td>
                      <Input aria-label="Name" mono size="sm" value={user.name} onChange={(name) => set({ name })} />
                    </td>
                    <td>
                      <Select
                        label={`Account of ${user.name}`}
                        size="sm"
                        mono
                        options={accounts.map(({ name }) => ({ id: name, label: name }))}
                        value={account}
                        onChange={(to) => move(home, at, to)}
                      />
                    </td>
                    <td>{isOperator ? <End user={user} onChange={set} /> : <Login user={user} onChange={set} />}</td>
                    {SIDES.flatMap((side) =>
                      (['allow', 'deny'] as const).map((list) => (
                        <td key={`${side} ${list}`}>
                          <ListInput
                            label={`${user.name}: ${side}, ${list}`}
                            placeholder={
                              list === 'deny'
                                ? 'nothing'
                                : side === 'publish' && user.allow_responses
                                  ? 'only replies'
                                  : 'everything'
                            }
                            values={user[side]?.[list]}
                            onChange={(values) => set({ [side]: { ...user[side], [list]: values } })}
                          />
                        </td>
                      )),
                    )}
                    <td aria-label={`${user.name} may answer requests`}>
                      <Checkbox
                        isOn={Boolean(user.allow_responses)}
                        onChange={(isOn) => set({ allow_responses: isOn })}
                      >
                        <span className="visually-hidden">{user.name} may answer requests</span>
                      </Checkbox>
                    </td>
                    <td>
                      <IconButton
                        icon="trash"
                        size="sm"
                        label={`Remove ${user.name}`}
                        onPress={() => replace(home, at, [])}
                      />
                    </td>
                  </tr>
                );
              }),
            )}
          </tbody>
        </table>
      </div>
    </section>
  );
}

interface CellProps {
  user: AccessUser;
  onChange: (part: Partial<AccessUser>) => void;
}

/** The input for a user's password or NKey. If no password is typed, the stored one is kept. */
function Login({ user, onChange }: CellProps) {
  return (
    <span className={styles.pair}>
      <Select
        label={`Login of ${user.name}`}
        size="sm"
        options={[
          { id: 'password', label: 'Password' },
          { id: 'nkey', label: 'NKey' },
        ]}
        value={user.login}
        onChange={(login) => onChange({ login })}
      />
      {user.login === 'password' && (
        <Input
          aria-label={`New password of ${user.name}`}
          type="password"
          autoComplete="new-password"
          placeholder={user.passwordOf === undefined ? 'its name' : 'saved'}
          size="sm"
          value={user.password ?? ''}
          onChange={(password) => onChange({ password: password || undefined })}
        />
      )}
    </span>
  );
}

function End({ user, onChange }: CellProps) {
  const now = useNow(60_000);
  const isOver = user.expires !== null && Date.parse(user.expires) < now;
  return (
    <span className={styles.pair}>
      <Input
        aria-label={`Credentials of ${user.name} end`}
        type="date"
        size="sm"
        value={user.expires?.slice(0, 10) ?? ''}
        onChange={(day) => onChange({ expires: day === '' ? null : `${day}T00:00:00Z` })}
      />
      {isOver && <span className={styles.over}>ended</span>}
    </span>
  );
}
