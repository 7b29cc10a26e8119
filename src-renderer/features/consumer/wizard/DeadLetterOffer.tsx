import { Note } from '#renderer/ui/Note.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './ConsumerForm.module.css';

/** The state of the wizard's offer to create a stream that stores the advisories about a consumer's dead letters. */
export interface DeadLetterPlan {
  stream: string;
  /** The name of an existing stream that records the dead letters, if there is one. */
  keeper: string | null;
  /** The name of the stream that the wizard offers to create. */
  offered: string;
  isWanted: boolean;
  onWanted: (isWanted: boolean) => void;
}

/**
 * Offers to create a stream that stores the advisories about dead letters. The server reports each dead letter only
 * once, in such an advisory.
 */
export function DeadLetterOffer({ plan }: { plan: DeadLetterPlan }) {
  if (plan.keeper !== null)
    return (
      <Note kind="ok" title="Dead letters are recorded" className={styles.note}>
        The stream {plan.keeper} records the dead letters of {plan.stream}.
      </Note>
    );
  return (
    <Note kind="late" title="No stream records dead letters" className={styles.note}>
      After the last delivery without an ack, the server reports the message only once, in an advisory. If no stream
      stores the advisory, you may never notice.
      <div>
        <Switch isOn={plan.isWanted} onChange={plan.onWanted}>
          Also create {plan.offered}, which stores these advisories for 30 days
        </Switch>
      </div>
    </Note>
  );
}

/** The note in the last step that names the dead-letter stream to be created. */
export function DeadLettersMade({ name }: { name: string | null }) {
  if (name === null) return null;
  return (
    <p>
      Jetlab first creates the stream <span className="mono">{name}</span>, which records the consumer’s dead letters.
    </p>
  );
}
