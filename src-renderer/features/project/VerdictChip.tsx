import { verdictOf, type RequestOutcome } from '#features/project/model/request/outcome.ts';
import { Chip } from '#renderer/ui/Chip.tsx';

const LOOKS = {
  'as expected': { kind: 'ok', icon: 'check' },
  'partly checked': { kind: 'late', icon: 'warn' },
  'not checked': { kind: 'late', icon: 'warn' },
  'not as expected': { kind: 'down', icon: 'error' },
} as const;

/** The result of a run. It is green only if every expectation was checked and passed. */
export function VerdictChip({ outcome }: { outcome: RequestOutcome }) {
  const verdict = verdictOf(outcome);
  return <Chip {...LOOKS[verdict]}>{verdict}</Chip>;
}
