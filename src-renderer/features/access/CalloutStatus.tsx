import type { AccessState } from '#broker/cluster/access/model/access.ts';
import { calloutSample, SAMPLE_FILE } from '#features/access/model/callout-sample.ts';
import { calloutFacts, describeServed, formatRefusedClient } from '#features/access/model/callout.ts';
import { useFreshAnswer, useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { clock } from '#renderer/ui/times.ts';
import styles from './access.module.css';

const POLL_MS = 2_000;

/**
 * Shows what the user's auth callout service needs in order to run, whether it is connected, and which logins were
 * refused.
 */
export function CalloutStatus({ state }: { state: AccessState }) {
  const { answer: help, error } = useFreshAnswer('access.callout', null, useNow(POLL_MS));
  return (
    <>
      <section className={styles.block} aria-labelledby="callout-service">
        <h2 id="callout-service">What your service needs</h2>
        {error && <ErrorNote error={error} />}
        {help && (
          <>
            <Note kind={help.isServed ? 'ok' : 'late'} role="status">
              {describeServed(help.isServed)} Jetlab and the users below log in without it
              {state.mode === 'open' ? ', and so do clients without a login, because the lab is open.' : '.'}
            </Note>
            <dl className={styles.needs}>
              {calloutFacts(help).map(([term, value]) => (
                <div key={term}>
                  <dt>{term}</dt>
                  <dd>
                    <CopyValue value={value} label={term.toLowerCase()} />
                  </dd>
                </div>
              ))}
            </dl>
            <details className={styles.sample}>
              <summary>A service that runs: {SAMPLE_FILE}</summary>
              <Code label="sample service" text={calloutSample(help)} />
            </details>
          </>
        )}
      </section>
      <RefusedLogins />
    </>
  );
}

function RefusedLogins() {
  const refusals = useTopic('access.refusals', null) ?? [];
  return (
    <section className={styles.block} aria-labelledby="refused-logins">
      <h2 id="refused-logins">Refused logins</h2>
      {refusals.length === 0 ? (
        <p>None since Jetlab started. A client gets only “Authorization Violation”; the reason appears here.</p>
      ) : (
        <div className={styles.table}>
          <table aria-labelledby="refused-logins">
            <thead>
              <tr>
                {['Last', 'Client', 'Node', 'Times', 'Reason'].map((title) => (
                  <th key={title}>{title}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {refusals.map((refused) => (
                <tr key={refused.id}>
                  <td className="mono">{clock(refused.at)}</td>
                  <td className="mono">{formatRefusedClient(refused)}</td>
                  <td className="mono">{refused.node}</td>
                  <td className="mono">{refused.count}</td>
                  <td className={styles.reason}>{refused.reason}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}
