import { useState } from 'react';
import { LAB_USER } from '#broker/cluster/access/model/access.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { lacksForPrograms } from '#features/access/model/may.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { connectionHelp } from '#features/codegen/model/connection-snippets.ts';
import { NO_LOGIN_HELP } from '#features/codegen/model/login/login-help.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { startAll } from '#renderer/actions/lab/index.ts';
import { ConnectedPrograms } from '#renderer/features/program/index.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import styles from './ConnectionsScreen.module.css';
import { NodeAddresses } from './NodeAddresses.tsx';
import { Snippets } from './Snippets.tsx';

/**
 * The tab that shows what a user's program needs to reach the lab: addresses, a login, and sample code in each
 * language.
 */
export function MyProgramTab() {
  const lab = useTopic('lab.snapshot', null);
  if (lab) return <Addresses lab={lab} />;
  return (
    <div className={styles.columns}>
      <Skeleton height={160} />
    </div>
  );
}

function Addresses({ lab }: { lab: LabSnapshot }) {
  const access = useTopic('access.state', null);
  const [chosen, setUser] = useState<string | null>(null);
  const users = access?.accounts.flatMap((account) => account.users) ?? [];
  const role = users.find(({ name }) => name === chosen);
  const user = role?.name ?? null;
  const lacks = role && lacksForPrograms(role);
  const { answer: login } = useAnswer('access.help', { user }, { again: JSON.stringify(access) });
  const help = connectionHelp(clientUrls(lab), login ?? NO_LOGIN_HELP);
  const defaultUser = access?.mode === 'open' ? 'without a login' : LAB_USER;
  return (
    <div className={styles.columns}>
      <div className={styles.column}>
        <Ports lab={lab} />
        <section className={styles.block} aria-labelledby="urls">
          <h2 id="urls">Addresses</h2>
          <p>
            {access?.mode === 'open' ? 'Programs connect without credentials. ' : 'Programs need a login. '}
            Give them the whole list: if one node stops, they connect to another.
          </p>
          {(users.length > 0 || access?.mode !== 'open') && (
            <span className="line">
              <span className="text-2">Log in as</span>
              <Select
                label="Log in as"
                mono
                options={['', ...users.map(({ name }) => name)].map((name) => ({
                  id: name,
                  label: name || defaultUser,
                }))}
                value={user ?? ''}
                onChange={(name) => setUser(name || null)}
              />
            </span>
          )}
          <Code label="URL list" text={help.urlList} wrap />
          <NodeAddresses lab={lab} />
        </section>
        <section className={styles.block} aria-labelledby="cli">
          <h2 id="cli">nats CLI</h2>
          <p>
            This creates a context and selects it. After that, nats commands use this cluster, unless NATS_URL names
            another.
          </p>
          <Code label="nats CLI context" text={help.natsContextCommand} wrap />
        </section>
        <section className={styles.block} aria-labelledby="env">
          <h2 id="env">Environment</h2>
          <p>
            For programs that read {login?.password == null ? 'the variable NATS_URL' : 'NATS_URL and NATS_PASSWORD'}.
          </p>
          <Code label="line for bash and zsh" text={help.envLines.posix} wrap />
          <Code label="line for PowerShell" text={help.envLines.powershell} wrap />
        </section>
      </div>
      <section className={cx(styles.column, styles.block)} aria-labelledby="programs">
        <h2 id="programs">Sample program</h2>
        <p>It subscribes to orders.&gt;. If there is a stream ORDERS, it publishes a message and prints the ack.</p>
        <ConnectedPrograms />
        {lacks && <Note kind="late">{lacks}</Note>}
        <Snippets snippets={help.snippets} />
      </section>
    </div>
  );
}

/** Shows a note if the lab is not running, or if it does not use its usual ports. */
function Ports({ lab }: { lab: LabSnapshot }) {
  const { moved, base } = lab.ports;
  return (
    <>
      {(lab.phase === 'off' || lab.phase === 'failed') && (
        <Note
          kind="late"
          title="The cluster is stopped"
          actions={<ActionButton action={startAll} context={null} size="sm" />}
        >
          These are the addresses of the last run. The next start uses them again if the ports are free.
        </Note>
      )}
      {moved && (
        <Note
          kind="late"
          title={moved.holder ? `${moved.holder} uses port ${moved.port}` : `Another program uses port ${moved.port}`}
        >
          The cluster now uses the ports from {base} on. Copy the new addresses from here.
        </Note>
      )}
    </>
  );
}
