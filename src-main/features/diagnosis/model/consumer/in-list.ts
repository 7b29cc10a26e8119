import type { ConsumerDetail, StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import type { ConsumerTrouble } from '#features/stream/model/consumer.ts';
import { caseOfReport } from './from-counters.ts';
import { judgeConsumer, ruleOf } from './rules.ts';

/** The state of a consumer for a list: its main finding in a few words, and a rank that puts the worst first. */
export function troubleOf(consumer: ConsumerDetail, stream: StreamDetail, givenUp: number): ConsumerTrouble {
  const context = { ...caseOfReport(consumer, stream, Date.now()), givenUp };
  const labels = judgeConsumer(context, 'counters').findings.flatMap((finding) => {
    const label = ruleOf(finding.code)?.inList?.(finding, context);
    return label ? { ...label, severity: finding.severity } : [];
  });
  const [label] = context.second.paused ? labels : labels.toSorted((a, b) => a.rank - b.rank);
  return (
    label ?? (context.second.num_pending > 0 ? { rank: 5, text: 'Behind', severity: 'info' } : { rank: 6, text: null })
  );
}
