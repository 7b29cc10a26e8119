import { useEffect, useRef } from 'react';
import type { TargetState } from '#basics/nats/connection.ts';
import { useTopic } from '#renderer/host/index.ts';
import { openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clock } from '#renderer/ui/times.ts';
import { examineConnection } from './ExamineDialog.tsx';
import { askForSecret, EnterSecret, neededSecret } from './secret-dialog.tsx';
import styles from './TargetNotice.module.css';

type Remote = Extract<TargetState, { kind: 'remote' }>;

/** A notice above every screen that shows what is wrong with the connection to servers outside the lab. */
export function TargetNotice() {
  const target = useTopic('site.state', null);
  const secret = target?.kind === 'remote' ? neededSecret(target.problem) : null;
  const connection = target?.kind === 'remote' ? target.connection : null;
  const isAsked = useRef(false);
  useEffect(() => {
    // Open the dialog that asks for the secret only once, because every request retries the connection and reports the
    // missing secret again. The user can reopen the dialog with a button.
    if (connection === null || secret === null || isAsked.current) return;
    isAsked.current = true;
    askForSecret(connection, secret);
  }, [connection, secret]);
  if (target?.kind !== 'remote' || (target.at === 'open' && target.problem === null)) return null;
  return (
    <div role="status" className={styles.line} data-at={target.at}>
      <Icon name={target.at === 'connecting' ? 'waiting-arc' : target.at === 'lost' ? 'plug' : 'warn'} size={14} />
      <span>{wordsOf(target)}</span>
      {secret !== null && <EnterSecret connection={target.connection} secret={secret} />}
      {target.at === 'lost' && secret === null && (
        <Button size="sm" icon="plug" onPress={() => examineConnection(target.connection)}>
          Test the connection
        </Button>
      )}
    </div>
  );
}

function wordsOf({ at, connection: { label }, problem, since, server }: Remote) {
  const why = problem && ` ${problem.message} ${problem.help}`;
  if (at === 'connecting') return `Connecting to ${label}.`;
  if (neededSecret(problem) !== null) return problem?.message;
  if (at === 'open') return problem?.code.startsWith('jetstream-') ? why : <>This list is not complete.{why}</>;
  const isOld = server !== null;
  return (
    <>
      <b>{isOld ? `The connection to ${label} was lost at ${clock(since)}.` : `Jetlab cannot connect to ${label}.`}</b>
      {isOld && ' This window shows data from that time.'}
      {why} Jetlab tries again by itself.
    </>
  );
}

/** The placeholder that replaces a lab-only screen while the window is connected to servers outside the lab. */
export function LabOnly({ title }: { title: string }) {
  const target = useTopic('site.state', null);
  const label = target?.kind === 'remote' ? target.connection.label : 'other servers';
  return (
    <EmptyState
      icon="lab"
      title={`${title} belongs to the lab`}
      actions={
        <Button variant="primary" icon="cluster" onPress={() => openTarget(null)}>
          Open the lab
        </Button>
      }
    >
      This window works on {label}. Jetlab breaks and controls only its own servers.
    </EmptyState>
  );
}
