import { connect } from '@nats-io/transport-node';
import { SYSTEM_USER } from '../config/index.ts';

const ANSWER_MS = 5_000;

/**
 * Makes a server reload its configuration. `port` is the server's own client port, not that of its link. Rejects with
 * the server's reason if the reload fails.
 */
export async function reloadServer(port: number, systemPassword: string): Promise<void> {
  const login = { user: SYSTEM_USER, pass: systemPassword };
  const connection = await connect({ servers: `127.0.0.1:${port}`, ...login, reconnect: false, timeout: ANSWER_MS });
  try {
    const subject = `$SYS.REQ.SERVER.${connection.info?.server_id}.RELOAD`;
    const answer = await connection.request(subject, '{}', { timeout: ANSWER_MS });
    const { error } = answer.json<{ error?: { description?: string } }>();
    if (error !== undefined) throw new Error(error.description ?? 'no reason was given');
  } finally {
    await connection.close();
  }
}
