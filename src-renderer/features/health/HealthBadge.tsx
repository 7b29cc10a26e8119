import { useTopic } from '#renderer/host/index.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { describeCount, SEVERITIES, splitBySnooze } from './health-view.ts';
import styles from './HealthBadge.module.css';
import { useSnoozes } from './use-health.ts';

/** A badge in the navigation rail that shows the worst severity among the health findings. */
export function HealthBadge() {
  const report = useTopic('health.report', null);
  const snoozes = useSnoozes();
  const findings = report
    ? splitBySnooze(report, snoozes, report.at).active.filter(({ severity }) => severity !== 'info')
    : [];
  const [worst] = findings;
  if (!worst) return null;
  const { icon, tone } = SEVERITIES[worst.severity];
  return (
    <span className={styles.badge}>
      <Icon name={icon} size={12} className={`text-${tone}`} />
      <span className="visually-hidden">, {describeCount(findings)}</span>
    </span>
  );
}
