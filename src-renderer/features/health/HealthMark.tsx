import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { HealthFinding } from '#features/health/model/report.ts';
import { runAction, useToolsNow } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { SEVERITIES } from './health-view.ts';
import { useWorst } from './use-health.ts';

/**
 * A small mark beside the name of a node, stream or consumer that has a health finding. Shows the cause, and opens the
 * diagnosis.
 */
export function HealthMark({ about }: { about: Asset }) {
  const worst = useWorst(about);
  return worst ? <Mark finding={worst} /> : null;
}

function Mark({ finding: { severity, cause, about } }: { finding: HealthFinding }) {
  const tools = useToolsNow();
  const { icon, tone } = SEVERITIES[severity];
  return (
    <IconButton
      icon={icon}
      label={cause}
      size="sm"
      iconSize={14}
      className={cx(`text-${tone}`)}
      onPress={() => void runAction(diagnose, about, tools()).catch(() => {})}
    />
  );
}
