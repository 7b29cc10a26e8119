import { isJetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { pauseConsumer, readConsumer, type ConsumerKey } from '#features/stream/service/consumer-requests.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** Long enough for the pause to reach the consumer's leader before it ends. */
const SHORT_PAUSE_MS = 1_000;
/** A pause for a change ends by itself after this time, also if Jetlab is killed. */
const CHANGE_MS = 15_000;
const POLLING = { timeoutMs: 3 * SHORT_PAUSE_MS, everyMs: 100 };

/**
 * Ends the pause of a consumer, so that it also delivers to the clients that already wait. The server looks for
 * messages when a pause runs out, but not when it is cancelled (`updatePauseState` in server/consumer.go). So if a
 * client waits for messages, this shortens the pause and lets it run out first.
 */
export async function resumeConsumer(account: AccountSession, key: ConsumerKey): Promise<ConsumerDetail> {
  const { figures, after } = await readWithClock(account, key);
  const hasClient = figures.push_bound === true || figures.num_waiting > 0;
  if (figures.paused && hasClient && figures.num_pending + figures.num_ack_pending > 0) {
    await pauseConsumer(account, key, after(SHORT_PAUSE_MS));
    await pollUntil(
      () => readConsumer(account, key),
      (later) => !later.figures.paused,
      POLLING,
    );
  }
  return pauseConsumer(account, key, null);
}

/** Makes a change of several steps while the consumer delivers nothing. A login that may not pause goes on without. */
export async function whilePaused(
  account: AccountSession,
  key: ConsumerKey,
  change: () => Promise<void>,
): Promise<void> {
  const { figures, after } = await readWithClock(account, key);
  if (figures.paused) return change();
  try {
    await pauseConsumer(account, key, after(CHANGE_MS));
  } catch (error) {
    if (isJetlabError(error, 'not-permitted')) return change();
    throw error;
  }
  try {
    await change();
  } finally {
    await resumeConsumer(account, key);
  }
}

/** Reads a consumer's figures. `after` gives a later time by the server's clock, which can differ from this one. */
async function readWithClock(account: AccountSession, { stream, name }: ConsumerKey) {
  const info = await account.api.consumerInfo(stream, name, {
    request: `the state of ${name}`,
    stream,
    consumer: name,
  });
  const now = Date.parse(String(info['ts'])) || Date.now();
  return { figures: consumerDetail(info).figures, after: (ms: number) => new Date(now + ms).toISOString() };
}
