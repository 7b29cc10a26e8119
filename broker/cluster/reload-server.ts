import { onServer } from '../jetstream/ask-once.ts';
import type { Login } from '../login/index.ts';

const ANSWER_MS = 5_000;

/**
 * Makes a server reload its configuration. `port` is the server's own client port, not that of its link. Rejects with
 * the server's reason if the reload fails.
 */
export function reloadServer(port: number, system: Login): Promise<void> {
  return onServer(port, system, async (connection) => {
    const subject = `$SYS.REQ.SERVER.${connection.info?.server_id}.RELOAD`;
    const answer = await connection.request(subject, '{}', { timeout: ANSWER_MS });
    const { error } = answer.json<{ error?: { description?: string } }>();
    if (error !== undefined) throw new Error(error.description ?? 'no reason was given');
  });
}
