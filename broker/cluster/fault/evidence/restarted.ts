import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import type { KnownProcess } from './gone.ts';
import { pollUntilProved, proved, together, unproved } from './poll-until.ts';

const TIMEOUT_MS = 20_000;

/**
 * Proves that each earlier process has ended, and that a new one answers.
 *
 * @param release the version that the new process must have; `null` for any
 */
export function proveRestarted(
  context: FaultContext,
  before: readonly KnownProcess[],
  signal: AbortSignal,
  release: string | null = null,
): Promise<Proof> {
  const check = async ({ node, pid }: KnownProcess): Promise<Proof> => {
    const state = context.node(node).state;
    const now = 'pid' in state ? state.pid : null;
    if (now === null || now === pid) return unproved(`${node} has no new process yet: it is ${state.at}.`);
    if (!(await context.isGone(node, pid))) return unproved(`Process ${pid} of ${node} is still there.`);
    const varz = await context
      .ask(node)
      .varz()
      .catch(() => null);
    if (varz === null) return unproved(`Process ${now} of ${node} does not answer yet.`);
    if (release !== null && varz.version !== release)
      return unproved(`${node} runs nats-server ${varz.version}, not ${release}.`);
    const server = release === null ? '' : `, nats-server ${release}`;
    return proved(`${node} has a new process, ${now}${server}, which answers. The old process ${pid} is gone.`);
  };
  return pollUntilProved({
    signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => together(await Promise.all(before.map(check))),
  });
}
