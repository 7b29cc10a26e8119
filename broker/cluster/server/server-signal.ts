import { labError } from '../lab/model/errors.ts';

/**
 * Signals for a server process. `term` ends it gracefully: the server first transfers its Raft leaderships. `interrupt`
 * does the same and also works in lame duck mode, where the server ignores SIGTERM (server/signal.go). `stop` and
 * `cont` pause and resume the process. `lame-duck` is SIGUSR2.
 */
export type ServerSignal = 'term' | 'interrupt' | 'kill' | 'stop' | 'cont' | 'lame-duck';

const SIGNALS: Record<ServerSignal, NodeJS.Signals> = {
  term: 'SIGTERM',
  interrupt: 'SIGINT',
  kill: 'SIGKILL',
  stop: 'SIGSTOP',
  cont: 'SIGCONT',
  'lame-duck': 'SIGUSR2',
};

/** Signals that Windows does not have. Node turns the others into TerminateProcess there. */
const MISSING_ON_WINDOWS: Partial<Record<ServerSignal, { action: string; reason: string }>> = {
  stop: { action: 'Pause', reason: 'Windows has no signal that freezes a process' },
  cont: { action: 'Resume', reason: 'Windows has no signal that freezes a process' },
  'lame-duck': { action: 'Lame duck', reason: 'only a nats-server that runs as a Windows service accepts this signal' },
};

/**
 * The system's name of the signal.
 * @throws JetlabError `unsupported-here` if the platform does not have it
 */
export function systemSignal(how: ServerSignal, platform: NodeJS.Platform): NodeJS.Signals {
  const missing = platform === 'win32' ? MISSING_ON_WINDOWS[how] : undefined;
  if (missing) throw labError('unsupported-here', { ...missing, platform: 'Windows' });
  return SIGNALS[how];
}
