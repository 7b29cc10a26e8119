import { useState } from 'react';
import type { Access, AccessAccount, Share } from '#broker/cluster/access/model/access.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { focusNewField } from '#renderer/ui/screen-focus.ts';
import { Select } from '#renderer/ui/Select.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from './access.module.css';

interface AccountTablesProps {
  access: Access;
  onChange: (part: Partial<Access>) => void;
}

/** The accounts, their exports and imports, and their subject mappings. */
export function AccountTables({ access, onChange }: AccountTablesProps) {
  const { accounts } = access;
  return (
    <>
      <section className={styles.block} aria-labelledby="accounts">
        <h2 id="accounts">Accounts</h2>
        <p>
          Each account has its own subjects and streams, like a tenant. Jetlab shows those of LAB. Clients of one
          account reach nothing of another one unless you share it.
        </p>
        <div className="line">
          {accounts.map(({ name, users }, at) => (
            <span key={name} className={styles.account}>
              {name}
              {at > 0 && users.length === 0 && (
                <IconButton
                  icon="close"
                  size="sm"
                  label={`Remove ${name}`}
                  onPress={() =>
                    onChange({
                      accounts: accounts.toSpliced(at, 1),
                      shares: access.shares.filter(({ from, to }) => from !== name && to !== name),
                    })
                  }
                />
              )}
            </span>
          ))}
          <NewAccount onAdd={(name) => onChange({ accounts: [...accounts, { name, users: [], mappings: [] }] })} />
        </div>
      </section>
      {accounts.length > 1 && <Shares access={access} onChange={(shares) => onChange({ shares })} />}
      <Mappings accounts={accounts} onChange={(next) => onChange({ accounts: next })} />
    </>
  );
}

function NewAccount({ onAdd }: { onAdd: (name: string) => void }) {
  const [name, setName] = useState('');
  return (
    <form
      className="line"
      onSubmit={(event) => {
        event.preventDefault();
        if (name.trim() === '') return;
        onAdd(name.trim());
        setName('');
      }}
    >
      <Input
        aria-label="Name of a new account"
        placeholder="SHOP, HR, …"
        mono
        size="sm"
        value={name}
        onChange={setName}
      />
      <Button type="submit" isDisabled={name.trim() === ''}>
        Add an account
      </Button>
    </form>
  );
}

function Shares({ access, onChange }: { access: Access; onChange: (shares: Share[]) => void }) {
  const { shares } = access;
  const names = access.accounts.map(({ name }) => ({ id: name, label: name }));
  const [first = '', second = ''] = names.map(({ id }) => id);
  const account = (label: string, value: string, choose: (name: string) => void) => (
    <Select label={label} size="sm" mono options={names} value={value} onChange={choose} />
  );
  return (
    <section className={styles.block} aria-labelledby="shares">
      <header className={styles.head}>
        <h2 id="shares">Shared subjects</h2>
        <Button
          icon="plus"
          onPress={() =>
            focusNewField(() =>
              onChange([...shares, { kind: 'stream', subject: '', from: first, to: second, as: null }]),
            )
          }
        >
          Share a subject
        </Button>
      </header>
      {shares.length > 0 && (
        <div className={styles.table}>
          <table>
            <TableHead titles={['Subject', 'Of', 'What', 'With', 'Its name there']} hasActions />
            <tbody>
              {shares.map((share, at) => {
                const set = (part: Partial<Share>) => onChange(shares.with(at, { ...share, ...part }));
                return (
                  <tr key={at}>
                    <td>
                      <Input
                        aria-label="Shared subject"
                        placeholder="orders.*"
                        mono
                        size="sm"
                        value={share.subject}
                        onChange={(subject) => set({ subject })}
                      />
                    </td>
                    <td>{account(`Account that shares ${share.subject}`, share.from, (from) => set({ from }))}</td>
                    <td>
                      <Select
                        label={`What is shared of ${share.subject}`}
                        size="sm"
                        options={[
                          { id: 'stream', label: 'sends its messages to' },
                          { id: 'service', label: 'answers requests of' },
                        ]}
                        value={share.kind}
                        onChange={(kind) => set({ kind })}
                      />
                    </td>
                    <td>{account(`Account that gets ${share.subject}`, share.to, (to) => set({ to }))}</td>
                    <td>
                      <Input
                        aria-label={`Name of ${share.subject} there`}
                        placeholder="the same"
                        mono
                        size="sm"
                        value={share.as ?? ''}
                        onChange={(as) => set({ as: as || null })}
                      />
                    </td>
                    <td>
                      <IconButton
                        icon="trash"
                        size="sm"
                        label={`Stop sharing ${share.subject}`}
                        onPress={() => onChange(shares.toSpliced(at, 1))}
                      />
                    </td>
                  </tr>
                );
              })}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}

interface MappingsProps {
  accounts: readonly AccessAccount[];
  onChange: (accounts: AccessAccount[]) => void;
}

/**
 * The table of subject mappings, one per row. A mapping from a design can have several weighted destinations, which are
 * shown but cannot be edited.
 */
function Mappings({ accounts, onChange }: MappingsProps) {
  const replace = (home: number, at: number, next: AccessAccount['mappings']) =>
    onChange(
      accounts.map((account, index) =>
        index === home ? { ...account, mappings: account.mappings.toSpliced(at, 1, ...next) } : account,
      ),
    );
  const isAny = accounts.some(({ mappings }) => mappings.length > 0);
  return (
    <section className={styles.block} aria-labelledby="mappings">
      <header className={styles.head}>
        <h2 id="mappings">Subject mappings</h2>
        <span className="line">
          {accounts.map(({ name, mappings }, home) => (
            <Button
              key={name}
              icon="plus"
              onPress={() =>
                focusNewField(() => replace(home, mappings.length, [{ subject: '', to: [{ subject: '' }] }]))
              }
            >
              {accounts.length === 1 ? 'Add a mapping' : `Add one in ${name}`}
            </Button>
          ))}
        </span>
      </header>
      <p>A server renames subjects as soon as a client publishes, before streams get the message.</p>
      {isAny && (
        <div className={styles.table}>
          <table>
            <TableHead titles={['Account', 'What is published on', 'arrives on']} hasActions />
            <tbody>
              {accounts.flatMap(({ name, mappings }, home) =>
                mappings.map(({ subject, to }, at) => (
                  <tr key={`${home}/${at}`}>
                    <td className="mono">{name}</td>
                    <td>
                      <Input
                        aria-label="Mapped subject"
                        placeholder="in.*"
                        mono
                        size="sm"
                        value={subject}
                        onChange={(next) => replace(home, at, [{ subject: next, to }])}
                      />
                    </td>
                    <td>
                      {to.length === 1 ? (
                        <Input
                          aria-label={`Where ${subject} arrives`}
                          placeholder="orders.{{wildcard(1)}}"
                          mono
                          size="sm"
                          value={to[0]?.subject ?? ''}
                          onChange={(next) => replace(home, at, [{ subject, to: [{ ...to[0], subject: next }] }])}
                        />
                      ) : (
                        <span className="mono">
                          {to.map((target) => `${target.subject} ${target.weight ?? 100}%`).join(', ')}
                        </span>
                      )}
                    </td>
                    <td>
                      <IconButton
                        icon="trash"
                        size="sm"
                        label={`Remove the mapping of ${subject}`}
                        onPress={() => replace(home, at, [])}
                      />
                    </td>
                  </tr>
                )),
              )}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}
