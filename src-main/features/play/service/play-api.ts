import type { NatsConnection } from '@nats-io/nats-core';
import { JetStreamApi } from '#broker/cluster/jetstream/api.ts';

/** An error that the JetStream API has answered with. */
export class ApiRefusal extends Error {
  /** The server's error code, such as 10065. */
  readonly code: number;

  constructor(code: number, description: string) {
    super(`${description} (${code})`);
    this.code = code;
  }
}

/** The JetStream API over one connection. Its requests reject with `ApiRefusal`, or with an error of the client. */
export function playApi(connection: NatsConnection, timeoutMs: number): JetStreamApi {
  return new JetStreamApi(async (subject, body) => {
    const reply = await connection.request(subject, JSON.stringify(body), { timeout: timeoutMs });
    const answer = reply.json<{ error?: { err_code?: number; description?: string } }>();
    if (answer.error) throw new ApiRefusal(answer.error.err_code ?? 0, answer.error.description ?? 'refused');
    return answer;
  });
}
