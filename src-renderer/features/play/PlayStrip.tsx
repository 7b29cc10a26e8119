import { formatUptime } from '#basics/text/elapsed.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { killNode, startNode } from '#renderer/actions/lab/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { usePlay } from './play-state.ts';
import styles from './Play.module.css';

/**
 * The strip above the canvas that shows the lab's nodes and their buttons while the design plays. A window that is
 * connected to other servers cannot control the lab's nodes. In such a window, the strip only says where the design
 * plays.
 */
export function PlayStrip() {
  const isRemote = currentTarget() !== null;
  const nodes = useTopic(isRemote ? null : 'lab.snapshot', null)?.nodes ?? [];
  const time = usePlay(({ status }) => {
    if (status?.state === 'playing')
      return `Playing for ${formatUptime(status.measuredAt - status.startedAt).replaceAll(' ', '\u00a0')}`;
    return status?.state === 'starting' ? 'Starting the stand-ins' : 'Closing the balance';
  });
  return (
    <>
      {isRemote && (
        <span className="ellipsis">Play runs on the lab, not on this connection. Open the lab to kill a node.</span>
      )}
      {nodes.map(({ name, state }) => {
        const isDown = state.at === 'stopped' || state.at === 'crashed';
        const button = { context: { node: name }, size: 'sm', words: 'label' } as const;
        return (
          <span key={name} className={styles.node} role="group" aria-label={`Node ${name}`}>
            <Plate name={name} size="sm" role={isDown ? 'down' : undefined} />
            {state.at !== 'ready' && !isDown && <Chip kind="late">{state.at}</Chip>}
            {isDown ? (
              <ActionButton key="start" action={startNode} {...button} />
            ) : (
              <ActionButton key="kill" action={killNode} {...button} />
            )}
          </span>
        );
      })}
      <span className={styles.clock} title="Play has an account of its own, so your programs do not see its streams.">
        {time}
      </span>
    </>
  );
}
