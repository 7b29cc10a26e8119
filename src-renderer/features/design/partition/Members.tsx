import { heldBy, memberName } from '#features/design/model/partition/format.ts';
import type { PartitionTrial } from '#features/design/model/partition/trial.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import styles from './Partition.module.css';

const STATES = { starting: 'Starting', up: 'Up', dead: 'Dead', ended: 'Ended' };
/**
 * The number of waiting messages that counts as a backlog. It is more than two, because any busy partition has one or
 * two messages waiting.
 */
const BEHIND = 3;

/** Lists the workers of a partitioning trial, each with the partitions that it holds. */
export function Members({ trial }: { trial: PartitionTrial }) {
  const unused = trial.partitions.flatMap(({ holder }, partition) => (holder === null ? partition : []));
  const hasBegun = trial.keys.every(({ done }) => done > 0);
  return (
    <>
      <ul className={styles.members} aria-label="Workers">
        {trial.members.map((_, member) => (
          <Member key={memberName(member)} trial={trial} member={member} />
        ))}
      </ul>
      {hasBegun && unused.length > 0 && (
        <p className="text-3 fs-12">Partitions without a key of this trial: {unused.join(', ')}.</p>
      )}
    </>
  );
}

function Member({ trial, member }: { trial: PartitionTrial; member: number }) {
  const host = useHost();
  const { state = 'ended', done = 0 } = trial.members[member] ?? {};
  const name = memberName(member);
  const isDead = state === 'dead';
  const call = (what: 'partition.kill' | 'partition.revive') => callOrToast(what, host.call(what, { member }));
  return (
    <li className={cx(styles.member, isDead && styles.dead)} aria-label={`${name}, ${STATES[state]}`}>
      <header className="line">
        <Plate name={name} role={isDead ? 'down' : 'follower'} />
        <b className={cx('fw-medium', isDead && 'text-down')}>{STATES[state]}</b>
        <span className="text-2 fs-12 tabular grow">{count(done)} done</span>
        {trial.at === 'running' &&
          (isDead ? (
            <Button size="sm" icon="play" onPress={() => void call('partition.revive')}>
              Start {name}
            </Button>
          ) : (
            <HoldButton
              size="sm"
              label="Kill −9"
              hint={`Hold to kill ${name}`}
              isDisabled={state !== 'up'}
              onHeld={() => call('partition.kill')}
            />
          ))}
      </header>
      <ul className={styles.held} aria-label={`Partitions of ${name}`}>
        {heldBy(trial, member).map((partition) => {
          const waiting = trial.partitions[partition]?.waiting ?? 0;
          return (
            <li key={partition} className={cx(waiting >= BEHIND && styles.behind)}>
              <b>Partition {partition}</b>
              {count(waiting)} waiting
            </li>
          );
        })}
      </ul>
    </li>
  );
}
