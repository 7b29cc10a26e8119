import type { ExperimentRun, LiveResult } from '#broker/experiment/model/experiment.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { resultStyle, sortResults, textOf, describeVerdict } from './format.ts';
import styles from './VerdictPanel.module.css';
import { WhyGap } from './WhyGap.tsx';

/** The verdict, the state of each invariant, and what the run does not prove. */
export function VerdictPanel({ run }: { run: ExperimentRun }) {
  const { asked, notAsked, failed, open } = sortResults(run.findings);
  const word = run.verdict ? describeVerdict(run.verdict.word, run.expected) : null;
  return (
    <section className={styles.panel} aria-label="Verdict" data-region="inspector">
      <header className={styles.head}>
        <h2>{word ? 'Verdict' : run.at === 'ended' ? 'No verdict' : 'Verdict so far'}</h2>
        <span className={styles.chips}>
          {word && (
            <Chip kind={word.tone} icon={word.icon}>
              {word.text}
            </Chip>
          )}
          {!word && failed > 0 && (
            <Chip kind="down" icon="close">
              {failed} failed
            </Chip>
          )}
          {!word && open > 0 && (
            <Chip kind="plain" icon={null}>
              {open} open
            </Chip>
          )}
        </span>
      </header>
      <div className={styles.body} tabIndex={0} role="group" aria-label="Invariants">
        {run.verdict && (
          <p className={styles.because}>
            {run.verdict.because} {asExpected(run)}
          </p>
        )}
        {run.at !== 'ended' && open > 0 && (
          <p className={styles.because}>Jetlab checks the open invariants when it has read the stream back.</p>
        )}
        <ul>
          {asked.map((result) => (
            <ResultRow key={result.id} result={result} />
          ))}
        </ul>
        {notAsked.length > 0 && (
          <details className={styles.more}>
            <summary>{notAsked.length} not checked in this run</summary>
            <ul>
              {notAsked.map((result) => (
                <li key={result.id}>{result.title}</li>
              ))}
            </ul>
          </details>
        )}
        {run.cannotSay.length > 0 && (
          <div className={styles.section}>
            <h3>
              <Icon name="info" size={14} />
              What this run does not prove
            </h3>
            <ul className={styles.sentences}>
              {run.cannotSay.map((sentence) => (
                <li key={sentence}>{sentence}</li>
              ))}
            </ul>
          </div>
        )}
        {run.why && <WhyGap why={run.why} />}
      </div>
    </section>
  );
}

function ResultRow({ result }: { result: LiveResult }) {
  const { icon, tone, text } = resultStyle(result.state);
  return (
    <li className={styles.result}>
      <Icon name={icon} size={14} className={cx(styles.icon, textOf(tone))} />
      <span className={styles.title}>{result.title}</span>
      <span className={cx(styles.word, textOf(tone))}>{text}</span>
      {result.text && <span className={styles.text}>{result.text}</span>}
      {result.named.length > 0 && (
        <details className={styles.named}>
          <summary>
            {count(result.count)} affected
            {result.count > result.named.length && `, the first ${result.named.length}`}
          </summary>
          <ul className="mono">
            {result.named.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </details>
      )}
    </li>
  );
}

/** Returns a sentence that says which verdict the experiment file expects; empty if the run has no verdict. */
function asExpected({ verdict, expected }: ExperimentRun): string {
  if (!verdict) return '';
  return verdict.word === expected
    ? `The file expects this verdict.`
    : `The file expects ${describeVerdict(expected).text.toLowerCase()}.`;
}
