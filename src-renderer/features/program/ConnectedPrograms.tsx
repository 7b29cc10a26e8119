import { useEffect } from 'react';
import type { Program } from '#broker/observe/program/model/program.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { finishFirstSteps } from '#renderer/state/first-steps.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clock } from '#renderer/ui/times.ts';
import styles from './ConnectedPrograms.module.css';

/**
 * Says whether a program has connected to the lab, and names the latest one. A program that has disconnected since
 * counts too.
 */
export function ConnectedPrograms() {
  const host = useHost();
  const programs = useTopic('program.list', null);
  const latest = programs?.toSorted((a, b) => a.connectedAt - b.connectedAt).at(-1);
  const hasConnected = latest !== undefined;
  useEffect(() => {
    if (hasConnected) finishFirstSteps(host, ['connect']);
  }, [host, hasConnected]);
  return (
    <p className={hasConnected ? styles.connected : styles.waiting} role="status" aria-label="Your program">
      <Icon name={hasConnected ? 'check' : 'clock'} size={14} />
      {latest ? (
        <span>
          <b>
            <SafeText text={latest.name} />
          </b>{' '}
          {stateOf(latest)}
        </span>
      ) : (
        'Waiting for a program'
      )}
    </p>
  );
}

function stateOf({ nodes, connectedAt }: Program): string {
  if (nodes.length > 0) return `is connected to ${[...new Set(nodes)].join(' and ')}.`;
  return `connected at ${clock(connectedAt)}, and has disconnected since.`;
}
