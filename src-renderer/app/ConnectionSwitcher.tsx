import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { TargetDot, UnlockedChip } from '#renderer/features/connection/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate, openTarget } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './ConnectionSwitcher.module.css';

/** Shows this window's target, and the other clusters that it can open. */
export function ConnectionSwitcher() {
  const target = useTopic('site.state', null);
  const connection = target?.kind === 'remote' ? target.connection : null;
  const label = connection?.label ?? 'Local cluster';
  const unlocked = connection?.unlocked;
  return (
    <Popover
      label="Clusters"
      trigger={
        <Button
          icon={connection === null ? 'cluster' : connection.mayChange ? 'plug' : 'lock'}
          trailing="chevron-down"
          className={styles.trigger}
          data-colour={connection?.colour ?? undefined}
        >
          {label}
          {connection === null && <Slot name="lab.name" />}
          {connection?.mayChange === false && <span className="visually-hidden">, read-only</span>}
          {unlocked && <UnlockedChip until={unlocked.until} />}
        </Button>
      }
      className={styles.panel}
    >
      {(close) => (
        <>
          {connection === null ? <LabAddresses /> : <RemoteFacts />}
          {connection === null && <Slot name="lab.more" onDone={close} />}
          <Others />
          <div className="line wrap">
            {connection === null && (
              <Button icon="plug" onPress={() => go('/connections', close)}>
                Connect my program
              </Button>
            )}
            <Button icon="cluster" onPress={() => go('/connections/clusters', close)}>
              Other clusters
            </Button>
          </div>
        </>
      )}
    </Popover>
  );
}

function go(path: string, close: () => void): void {
  close();
  navigate(path);
}

function LabAddresses() {
  const lab = useTopic('lab.snapshot', null);
  const mode = useTopic('access.state', null)?.mode;
  return (
    <>
      <p className="text-2 fs-12">
        The lab runs on this machine. {mode && `Applications need ${mode === 'open' ? 'no' : 'a'} login.`}
      </p>
      {lab && (
        <Facts
          rows={[
            ...clientUrls(lab).map(
              (url, index) =>
                [lab.nodes[index]?.name ?? '', <CopyValue key={url} value={url} label="client URL" />] as const,
            ),
            ['Monitor', lab.nodes.map((node) => node.ports.monitor).join(' ')],
            lab.program && ['nats-server', lab.program.version],
          ]}
        />
      )}
      {lab?.ports.moved && (
        <Note kind="late">
          Port {lab.ports.moved.port} is in use{lab.ports.moved.holder ? ` by ${lab.ports.moved.holder}` : ''}. The
          cluster uses ports from {lab.ports.base} on instead.
        </Note>
      )}
    </>
  );
}

function RemoteFacts() {
  const target = useTopic('site.state', null);
  if (target?.kind !== 'remote') return null;
  const { connection, server } = target;
  return (
    <Facts
      rows={[
        ['Address', <SafeText key="url" text={connection.urls.join(', ')} />],
        server && ['Server', `${server.name}, nats-server ${server.version}`],
        server?.cluster ? ['Cluster', server.cluster] : null,
        ['Jetlab may', connection.mayChange ? 'read and change' : 'only read'],
      ]}
    />
  );
}

/** Lists the targets to switch to: the lab and the contexts of the `nats` command line, except the current target. */
function Others() {
  const target = useTopic('site.state', null);
  const connections = useTopic('connection.list', null) ?? [];
  const own = target?.kind === 'remote' ? target.connection.id : null;
  const others = connections.filter(({ id, problem }) => id !== own && problem === null);
  if (own === null && others.length === 0) return null;
  return (
    <nav className={styles.others} aria-label="Other clusters">
      {own !== null && (
        <button type="button" className={styles.other} onClick={() => openTarget(null)}>
          <Icon name="cluster" size={14} />
          Local cluster
        </button>
      )}
      {others.map(({ id, label, colour, isSelected }) => (
        <button key={id} type="button" className={styles.other} onClick={() => openTarget(id)}>
          <TargetDot colour={colour} />
          <SafeText text={label} />
          {isSelected && <span className="text-3 fs-12">selected in the terminal</span>}
        </button>
      ))}
    </nav>
  );
}
