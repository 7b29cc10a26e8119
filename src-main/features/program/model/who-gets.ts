import { formatFew } from '#basics/text/count.ts';
import type { TraceReport } from '#features/message/model/trace.ts';

/** Says who would get a message, from the servers' trace of one that was not delivered. */
export function describeReceivers(report: TraceReport): string {
  if (report.at === 'unsupported') return `nats-server ${report.version} cannot say who would get it. That needs 2.11.`;
  if (report.hops.length === 0) return 'The servers did not say who would get it now.';
  const steps = report.hops.flatMap((hop) => hop.steps);
  const mapped = steps.find((step) => step.at === 'mapped');
  const receivers = steps.flatMap((step) => {
    if (step.at === 'stored') return `the stream ${step.stream}`;
    return step.at === 'out' && step.subscription !== null ? (step.name ?? 'a client without a name') : [];
  });
  const who = receivers.length === 0 ? 'nobody' : formatFew([...new Set(receivers)]);
  return `The servers say that ${who} would get it now${mapped ? `, mapped to ${mapped.to}` : ''}.`;
}
