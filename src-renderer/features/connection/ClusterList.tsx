import type { Connection } from '#basics/nats/connection.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentTarget, openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { AllowChangesDialog } from './AllowChangesDialog.tsx';
import styles from './ClusterList.module.css';
import { openConnectionDialog } from './ConnectionDialog.tsx';
import { examineConnection } from './ExamineDialog.tsx';
import { removeConnection } from './RemoveDialog.tsx';
import { TargetDot } from './TargetDot.tsx';
import { UnlockedChip } from './UnlockedChip.tsx';

/**
 * Lists the connections to other servers. The user can open or test each one, and allow Jetlab to make changes on it.
 */
export function ClusterList() {
  const connections = useTopic('connection.list', null);
  const own = currentTarget();
  return (
    <section className={styles.block} aria-labelledby="clusters">
      <header className={styles.head}>
        <h2 id="clusters">Other clusters</h2>
        <Button icon="plus" onPress={() => openConnectionDialog(null)}>
          New connection
        </Button>
      </header>
      <p>
        Open staging or production in Jetlab. It only reads there until you allow changes. The contexts of the nats
        command line are listed too; Jetlab never edits them. Watch keeps a cluster’s history and notifies you of
        findings, also while no window shows it.
      </p>
      {connections?.length === 0 && (
        <Note kind="plain" title="There are no connections yet">
          Make one here, or a context in a terminal: <code>nats context add production --server nats://host:4222</code>
        </Note>
      )}
      <ul className={styles.list}>
        {connections?.map((connection) => (
          <Row key={connection.id} connection={connection} isOpen={connection.id === own} />
        ))}
      </ul>
    </section>
  );
}

function Row({ connection, isOpen }: { connection: Connection; isOpen: boolean }) {
  const { id, label, description, urls, isSelected, mayChange, problem } = connection;
  return (
    <li className={styles.row}>
      <TargetDot colour={connection.colour} />
      <div className={styles.words}>
        <span className="line">
          <b>
            <SafeText text={label} />
          </b>
          {isSelected && <Chip>selected in the terminal</Chip>}
          {isOpen && <Chip kind="ok">open</Chip>}
          {problem === null && !mayChange && <Chip icon="lock">read-only</Chip>}
          {connection.isLab && <Chip>this lab</Chip>}
          {connection.unlocked && <UnlockedChip until={connection.unlocked.until} />}
          {connection.isWatched && <Chip>watched</Chip>}
        </span>
        <span className="text-3 fs-12">
          <SafeText text={[description, urls.join(', ')].filter(Boolean).join(' · ')} />
        </span>
        {problem !== null && <Note kind="late">{problem}</Note>}
      </div>
      {id.startsWith('own/') && (
        <>
          <IconButton icon="edit" label={`Edit ${label}`} onPress={() => openConnectionDialog(id)} />
          <IconButton icon="trash" label={`Remove ${label}`} onPress={() => removeConnection(connection)} />
        </>
      )}
      {problem === null && (
        <>
          <Button aria-label={`Test ${label}`} onPress={() => examineConnection(connection)}>
            Test
          </Button>
          <Watch connection={connection} />
          <MayChange connection={connection} />
          <Button
            variant={isOpen ? 'outline' : 'primary'}
            isDisabled={isOpen}
            onPress={() => openTarget(id)}
            aria-label={`Open ${label}`}
          >
            Open
          </Button>
        </>
      )}
    </li>
  );
}

/**
 * The switch that keeps Jetlab recording the history of these servers while no window is open on them, for example
 * overnight.
 */
function Watch({ connection: { id, label, isWatched = false } }: { connection: Connection }) {
  const host = useHost();
  return (
    <Button
      aria-label={isWatched ? `Stop watching ${label}` : `Watch ${label}`}
      onPress={() =>
        void callOrToast('connection.setWatched', host.call('connection.setWatched', { id, isWatched: !isWatched }))
      }
    >
      {isWatched ? 'Stop watching' : 'Watch'}
    </Button>
  );
}

function MayChange({ connection: { id, label, mayChange } }: { connection: Connection }) {
  const host = useHost();
  const lock = () => host.call('connection.setMayChange', { id, mayChange: false, confirm: '' });
  const ask = () => openDialog((close) => <AllowChangesDialog id={id} label={label} onClose={close} />);
  return mayChange ? (
    <Button aria-label={`Make ${label} read-only`} onPress={() => void callOrToast('connection.setMayChange', lock())}>
      Make read-only
    </Button>
  ) : (
    <Button aria-label={`Allow changes on ${label}`} onPress={ask}>
      Allow changes
    </Button>
  );
}
