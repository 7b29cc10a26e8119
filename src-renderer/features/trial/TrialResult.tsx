import { EXAMPLE } from '#features/trial/model/advice.ts';
import type { TrialSummary } from '#features/trial/model/summary.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './TrialResult.module.css';

const KINDS = { pass: 'ok', fail: 'down', inconclusive: 'late' } as const;

/** The report of a trial: what was proved, the figures of each situation, and each mistake with its fix. */
export function TrialResult({ summary }: { summary: TrialSummary }) {
  const { outcome, headline, scope, columns, rows, mistakes, remarks } = summary;
  return (
    <>
      <Note kind={KINDS[outcome]} title={<SafeText text={headline} />} role="status">
        <Paragraphs parts={scope} />
      </Note>
      <table className={styles.table} aria-label="Situations">
        <thead>
          <tr>
            {['Situation', 'Result', ...columns].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.id}>
              <th scope="row">
                {row.title} <span className="mono text-3">{row.id}</span>
              </th>
              <td className={row.outcome === 'pass' ? undefined : 'fw-semi'}>{row.outcome}</td>
              {row.cells.map((cell, i) => (
                <td key={columns[i]} className="mono">
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {mistakes.map((mistake) => (
        <Note key={mistake.headline} kind="down" title={<SafeText text={mistake.headline} />}>
          <Paragraphs parts={mistake.parts} />
          {mistake.code !== null && (
            <>
              <p className="text-3 fs-12">{EXAMPLE}</p>
              <Code label="Mend" text={mistake.code} />
            </>
          )}
        </Note>
      ))}
      <div className="text-3">
        {remarks.map((text) => (
          <p key={text}>
            <SafeText text={text} />
          </p>
        ))}
      </div>
    </>
  );
}

function Paragraphs({ parts }: { parts: TrialSummary['scope'] }) {
  return parts.map(([name, text]) => (
    <p key={name}>
      {name}: <SafeText text={text} />
    </p>
  ));
}
