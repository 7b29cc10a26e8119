import type { ErrorData } from '#basics/errors/errors.ts';
import type { Diagnosis, DiagnosisStep, ServerDiagnosis } from '#features/connection/model/diagnosis.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './DiagnosisView.module.css';

const TITLES: Record<DiagnosisStep['step'], string> = {
  name: 'Name',
  port: 'Port',
  protocol: 'NATS server',
  encryption: 'Encryption',
  certificate: 'Certificate',
  login: 'Login',
  jetstream: 'JetStream',
  permissions: 'Permissions',
};

const RESULTS: Record<DiagnosisStep['result'], { icon: IconName; word: string }> = {
  good: { icon: 'check', word: 'good' },
  failed: { icon: 'error', word: 'failed' },
  skipped: { icon: 'minus', word: 'not tested' },
};

/** Shows the steps of a connection test. If a step failed, it also shows the cause and the remedy. */
export function DiagnosisView({ diagnosis: { works, servers } }: { diagnosis: Diagnosis }) {
  return (
    <>
      {works && <Note kind="ok" role="status" title="The connection works" />}
      {servers.map((server) => (
        <Server key={server.url} server={server} />
      ))}
    </>
  );
}

function Server({ server: { url, steps, problem } }: { server: ServerDiagnosis }) {
  return (
    <section className="stack gap-8" aria-label={url}>
      <h3 className="mono fs-12">
        <SafeText text={url} />
      </h3>
      <ol>
        {steps.map(({ step, result, text }) => (
          <li key={step} className={styles.step} data-result={result}>
            <Icon name={RESULTS[result].icon} size={14} label={text && RESULTS[result].word} />
            <span>{TITLES[step]}</span>
            <span className="breaks text-2">{text || RESULTS[result].word}</span>
          </li>
        ))}
      </ol>
      {problem && <ErrorNote error={problem as ErrorData} causeTitle="Details" />}
    </section>
  );
}
