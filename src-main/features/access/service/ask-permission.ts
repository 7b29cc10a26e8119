import { setTimeout as delay } from 'node:timers/promises';
import { hasWildcard } from '#basics/subject/subject.ts';
import { RawClient, type Login } from '#broker/cluster/login/index.ts';
import type { AccessAnswer } from '../model/may.ts';

const ANSWER_MS = 3_000;
/**
 * The reply subject of the test message. The server checks the publish permission first, and then refuses every message
 * with this reply subject, so no subscriber receives the test message.
 */
const NOWHERE = '_R_.jetlab';

/**
 * Logs in as the user, and tests whether the user may publish and subscribe to a valid subject. No message is
 * delivered.
 */
export async function askPermission(
  endpoint: { node: string; port: number; login: Login },
  subject: string,
): Promise<AccessAnswer['server']> {
  const outcome = await RawClient.dial(endpoint.port, endpoint.login, ANSWER_MS);
  if (outcome.at !== 'answers') {
    return {
      problem: outcome.at === 'refused' ? `${endpoint.node} refuses this login` : `${endpoint.node} does not answer`,
    };
  }
  const { client } = outcome;
  const refusalsOf = (text: string) => Promise.race([client.refusalsOf(text), delay(ANSWER_MS, null)]);
  try {
    const ofPublish = hasWildcard(subject) ? [] : await refusalsOf(`PUB ${subject} ${NOWHERE} 0\r\n\r\n`);
    const ofSubscribe = await refusalsOf(`SUB ${subject} 1\r\nUNSUB 1\r\n`);
    if (ofPublish === null || ofSubscribe === null) return { problem: `${endpoint.node} does not answer` };
    const isRefused = ofPublish.some((text) => /for Publish to/i.test(text));
    return {
      node: endpoint.node,
      publish: hasWildcard(subject) ? null : !isRefused,
      subscribe: ofSubscribe.length === 0,
    };
  } finally {
    client.close();
  }
}
