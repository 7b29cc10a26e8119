import { describeDetail, type HealthReport } from '#features/health/model/report.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './HealthTab.module.css';

type Result = HealthReport['checks'][number]['result'];

const RESULTS: Record<Result, { icon: IconName; tone: string; word: string }> = {
  found: { icon: 'warn', tone: 'text-late', word: 'Found something' },
  unknown: { icon: 'pending', tone: 'text-3', word: 'Not checked' },
  ok: { icon: 'check', tone: 'text-ok', word: 'Nothing found' },
};

/** Lists every health check with its result, and either the figures that it compared or why it could not run. */
export function CheckList({ checks }: { checks: HealthReport['checks'] }) {
  const order = Object.keys(RESULTS);
  const sorted = checks.toSorted((a, b) => order.indexOf(a.result) - order.indexOf(b.result));
  return (
    <details className={styles.folded}>
      <summary>
        All checks <span className="text-3">{count(checks.length)}</span>
      </summary>
      <ul>
        {sorted.map((check) => {
          const { code, title, result } = check;
          const { icon, tone, word } = RESULTS[result];
          return (
            <li key={code}>
              <Icon name={icon} size={14} className={tone} />
              <span className="grow">
                {title}
                <span className={`text-3 fs-12 ${styles.detail}`}>
                  <SafeText text={describeDetail(check)} />
                </span>
              </span>
              <span className="text-2">{word}</span>
              <span className={`mono text-3 ${styles.code}`}>{code}</span>
            </li>
          );
        })}
      </ul>
    </details>
  );
}
