import { until } from '#broker/testing/index.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import type { Host } from '#features/contracts.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';

/** The codes of a publish that had no responders, before and after Jetlab has listed its stream. */
const NO_RESPONDERS = ['no-stream-listens', 'no-leader'];

/** A stream with three replicas. Its subject is its name in lower case. */
export async function makeStream(host: Host, name: string): Promise<void> {
  const config = { ...newStreamConfig('event-log'), name, subjects: [name.toLowerCase()], num_replicas: 3 };
  await host.call('stream.create', config);
}

/**
 * Stores the texts and waits for each ack. Retries, because servers need a moment after their start to tell each other
 * about subscriptions.
 */
export async function publish(host: Host, subject: string, ...texts: string[]): Promise<void> {
  for (const body of texts) {
    const result = await until(`a stream listens to ${subject}`, async () => {
      const answer = await host.call('publish.send', { ...EMPTY_DRAFT, subject, body });
      return answer.at === 'refused' && NO_RESPONDERS.includes(answer.error.code) ? null : answer;
    });
    if (result.at !== 'acked') throw new Error(`${body} on ${subject}: ${JSON.stringify(result)}`);
  }
}

/**
 * Returns the texts of all messages of a stream, in order. Retries until the stream responds, because its leader may
 * not be ready after a restart.
 */
export async function textsOf(host: Host, stream: string): Promise<string[]> {
  const { state } = await until(`${stream} answers`, () => host.call('stream.get', { name: stream }));
  const texts: string[] = [];
  for (let seq = Math.max(1, state.first_seq); seq <= state.last_seq; seq++) {
    const { payload } = await host.call('deadLetters.message', { stream, seq });
    texts.push(Buffer.from(payload, 'base64').toString());
  }
  return texts;
}
