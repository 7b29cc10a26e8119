import { entriesIn } from '#features/election/model/entries.ts';
import { useTopic } from '#renderer/host/index.ts';
import { count } from '#renderer/ui/figures.ts';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import styles from './ObservedEntries.module.css';

const MAX_SHOWN = 6;
const HEADS = ['Entry', 'Term', 'Appended by', 'Stored by', 'State'];

/** A table of the newest Raft log entries that Jetlab saw a group's leader send to its followers. */
export function ObservedEntries({ group }: { group: string }) {
  const observed = useTopic('election.heard', { group });
  if (!observed) return null;
  const entries = entriesIn(observed.recent).slice(0, MAX_SHOWN);
  const beat = observed.recent.findLast((item) => item.kind === 'append');
  const lacking = observed.recent.findLast((item) => item.kind === 'answer' && item.answer === 'lacks');
  return (
    <section className={styles.entries} aria-label="Entries heard now">
      <h3 className="fw-semi">Entries on their way</h3>
      {entries.length > 0 && (
        <table>
          <TableHead titles={HEADS} />
          <tbody>
            {entries.map(({ index, term, at, leader, stored, isCommitted }) => (
              <tr key={`${term}.${index}`}>
                <th scope="row">{count(index)}</th>
                <td>{term}</td>
                <td>
                  {leader} at {clockMs(at)}
                </td>
                <td>
                  {stored.map(({ node, afterMs }) => `${node} after ${length(afterMs)}`).join(', ') ||
                    (isCommitted ? 'not heard' : 'not heard yet')}
                </td>
                <td>{isCommitted ? 'committed' : 'appended'}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p className="text-2">
        {entries.length === 0 && beat?.kind === 'append'
          ? `No new entry just now. ${beat.from} sends heartbeats in term ${beat.term}; its log ends at entry ${count(beat.last.index)}. `
          : ''}
        {lacking?.kind === 'answer' &&
          `${lacking.from} lacked entries after ${count(lacking.index)} and asked ${lacking.to} for them. `}
        {observed.isSampled && 'There are more entries than Jetlab listens to. It hears a few in each second.'}
      </p>
    </section>
  );
}
