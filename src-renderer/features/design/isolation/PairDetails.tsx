import { useState } from 'react';
import type { Tried } from '#features/design/model/isolation/access.ts';
import { describeAccess } from '#features/design/model/isolation/describe.ts';
import type { Pair } from '#features/design/model/isolation/isolation.ts';
import { limitRole } from '#features/design/model/isolation/least.ts';
import { useCall } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { saver } from '../document/design-saver.ts';
import { useDesign } from '../document/design-state.ts';
import styles from './IsolationView.module.css';

/**
 * Explains why one role can access the subjects of another role, and shows the result of testing that access on a real
 * server.
 */
export function PairDetails({ id, pair }: { id: string; pair: Pair }) {
  const { who, whose, reads, writes } = pair;
  const call = useCall('isolation.try');
  const [tried, setTried] = useState<{ pair: Pair; results: readonly Tried[] } | null>(null);
  const accesses = [...reads.accesses, ...writes.accesses];
  const more = reads.more + writes.more;
  const hidden = reads.planned + writes.planned + more - accesses.length;
  const results = tried?.pair === pair ? tried.results : [];
  const ask = async () => {
    await saver.flush();
    const reported = await call.call({ design: { id }, accesses });
    if (reported) setTried({ pair, results: reported });
  };
  const limit = () => {
    const { history, change } = useDesign.getState();
    if (!history) return;
    const next = limitRole(history.design, who);
    change(next);
    announce(next.title);
  };
  return (
    <section className={styles.details} aria-label={`${who} and the subjects of ${whose}`}>
      <h3>
        {who} and the subjects of {whose}
      </h3>
      <div className={styles.actions}>
        <Button size="sm" icon="cluster" busy={call.isBusy} onPress={() => void ask()}>
          Try it on a server
        </Button>
        {more > 0 && (
          <Button size="sm" onPress={limit}>
            {`Limit ${who} to the plan`}
          </Button>
        )}
      </div>
      {call.error && <ErrorNote error={call.error} />}
      <ul>
        {accesses.map((access, at) => {
          const result = results[at];
          return (
            <li key={at}>
              <Icon
                name={access.isPlanned ? 'check' : 'warn'}
                size={12}
                label={access.isPlanned ? 'planned' : 'not planned'}
                className={access.isPlanned ? 'text-3' : 'text-late'}
              />
              <span>
                {describeAccess(access)}
                {result && (
                  <span className={result.isAllowed ? styles.allowed : styles.refused} role="status">
                    {result.isAllowed ? 'The server allows it. ' : 'The server does not allow it. '}
                    {result.evidence}
                  </span>
                )}
              </span>
            </li>
          );
        })}
      </ul>
      {hidden > 0 && <p className="text-3 fs-11">{counted(hidden, 'more')} not shown.</p>}
    </section>
  );
}
