import { isJetlabError, type ErrorCode } from '#basics/errors/errors.ts';
import type * as api from './api.d.ts';

const LOOK_AT_LOGS =
  'Read what the servers say: `cluster.logs()`, or the option `keepLogs` if the cluster did not start.';

/**
 * Advice by error code for users of the test library. It replaces Jetlab's usual advice where that refers to the window
 * or the command line.
 */
const HELP: Partial<Record<ErrorCode, string>> = {
  'broker-host-gone': `Start a new cluster. ${LOOK_AT_LOGS}`,
  'fault-impossible': 'Choose other nodes.',
  'member-change-failed': `Call \`heal\`, and try again. ${LOOK_AT_LOGS}`,
  'node-exited-at-start': LOOK_AT_LOGS,
  'node-start-timeout': LOOK_AT_LOGS,
  'node-wrong-state': '`start` is for a node that was killed or stopped, `resume` for a paused one. `heal` does both.',
  'not-ready-in-time': LOOK_AT_LOGS,
  'port-in-use': 'Leave out the option `port`, and Jetlab chooses free ports. Or stop that program.',
  'unsupported-here': 'Skip this test on this system.',
};

/**
 * The error that `jetlab/cluster` throws. Its message includes the advice on what to do, because a test runner shows
 * little besides the message.
 */
export class ClusterError extends Error implements api.ClusterError {
  override readonly name = 'ClusterError';
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Runs a call of the library, and converts a `JetlabError` to a `ClusterError`. Other errors pass unchanged. */
export async function explained<T>(call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    throw new ClusterError(error.code, `${error.message} ${HELP[error.code] ?? error.help}`, { cause: error.cause });
  }
}
