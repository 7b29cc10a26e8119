import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { countFiltered, type FilterCount, type FilterSample } from '../model/balance/filter-count.ts';
import { isPaced } from '../model/consumer/case.ts';
import { hasStartedOver, sampleConsumer } from './consumer-sample.ts';
import { firstAfter } from './matching-messages.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';

const SAMPLE_EVERY_MS = 150;
const READS_PER_SAMPLE = 25;
/** The load that one watch may add. A server sends the whole message, although only its sequence is needed. */
const BUDGET = { requests: 600, bytes: 8 * 2 ** 20 };

/**
 * Counts the repetitions and losses of a consumer with a filter for `watchMs`. Its sequences also move over other
 * subjects, so two samples show neither. This takes many, and notes the sequences of the messages that wait.
 *
 * If a request fails or the consumer changes, it returns what it has counted until then.
 */
export async function watchFiltered(
  sources: Pick<Sources, 'target'>,
  stream: StreamDetail,
  start: ConsumerDetail,
  watchMs: number,
): Promise<FilterCount | undefined> {
  if (filtersOf(start.config).length === 0) return undefined;
  const samples: FilterSample[] = [{ figures: start.figures, noLongerWaiting: 0 }];
  const endsAt = performance.now() + watchMs;
  const waiting = canLose(stream, start) ? new WaitingMessages(sources, start, endsAt) : null;
  const watch = async (): Promise<'whole' | 'cut-short'> => {
    for (let before = start; performance.now() + SAMPLE_EVERY_MS < endsAt;) {
      await Promise.all([waiting?.readMore(before), delay(SAMPLE_EVERY_MS)]);
      // Read the stream first. A message that an ack has removed is then among the deliveries of the sample.
      const removedUpTo = (await waiting?.removedUpTo()) ?? 0;
      const sample = await optional(sampleConsumer(sources, { stream: start.stream, consumer: start.name }), null);
      const { detail } = sample ?? {};
      if (!detail || hasStartedOver(before, detail) || !isDeepStrictEqual(before.config, detail.config))
        return 'cut-short';
      const upTo = Math.max(removedUpTo, detail.figures.delivered.stream_seq);
      samples.push({ figures: detail.figures, noLongerWaiting: waiting?.dropUpTo(upTo) ?? 0 });
      before = detail;
    }
    return 'whole';
  };
  const end = await Promise.race([watch(), delay(watchMs)]);
  return { ...countFiltered(samples), ...(end === 'cut-short' && { isCutShort: true }) };
}

/** Whether the stream removes messages by itself, and each one that the consumer passes should be a delivery. */
function canLose({ config }: StreamDetail, consumer: ConsumerDetail): boolean {
  if (isPaced(consumer) || consumer.config.deliver_policy === 'last_per_subject') return false;
  // Until its first delivery, the position of a consumer that begins later can be before messages that are not for it.
  if (consumer.config.deliver_policy?.startsWith('by_start') && consumer.figures.delivered.consumer_seq === 0)
    return false;
  const limits = [config.max_age, config.max_msgs, config.max_bytes, config.max_msgs_per_subject];
  return limits.some((limit = 0) => limit > 0) || config.allow_msg_ttl === true || config.allow_rollup_hdrs === true;
}

/** The sequences of the next messages that wait for a consumer, as far as the budget allows to read them. */
class WaitingMessages {
  readonly #sources: Pick<Sources, 'target'>;
  readonly #consumer: ConsumerDetail;
  readonly #endsAt: number;
  readonly #left = { ...BUDGET };
  #sequences: number[] = [];
  #unchanged = false;

  constructor(sources: Pick<Sources, 'target'>, consumer: ConsumerDetail, endsAt: number) {
    this.#sources = sources;
    this.#consumer = consumer;
    this.#endsAt = endsAt;
  }

  /** Reads further messages after the position of a sample, unless all that were read before still wait. */
  async readMore({ figures }: ConsumerDetail): Promise<void> {
    if (figures.num_pending === 0 || (this.#unchanged && this.#sequences.length >= READS_PER_SAMPLE)) return;
    for (let reads = 0; reads < READS_PER_SAMPLE; reads += 1) {
      const next = await this.#after(this.#sequences.at(-1) ?? figures.delivered.stream_seq);
      if (next === null || next === Infinity) return;
      this.#sequences.push(next);
    }
  }

  /** The sequence up to which the stream has none of these messages now; 0 if that is unknown. */
  async removedUpTo(): Promise<number> {
    const [oldest] = this.#sequences;
    const stored = oldest === undefined ? null : await this.#after(oldest - 1);
    return stored === null ? 0 : stored - 1;
  }

  /** Forgets the messages up to a sequence, and returns their number. */
  dropUpTo(last: number): number {
    const { length } = this.#sequences;
    this.#sequences = this.#sequences.filter((seq) => seq > last);
    this.#unchanged = this.#sequences.length === length;
    return length - this.#sequences.length;
  }

  /** The sequence of the next matching message; `Infinity` if there is none, and `null` if it was not read. */
  async #after(seq: number): Promise<number | null> {
    const requests = filtersOf(this.#consumer.config).length;
    if (this.#left.requests < requests || this.#left.bytes <= 0 || performance.now() > this.#endsAt) return null;
    const message = await optional(firstAfter(this.#sources, this.#consumer, seq), null);
    // Do not repeat a request that has failed: the login may lack the permission.
    this.#left.requests = message === null ? 0 : this.#left.requests - requests;
    this.#left.bytes -= requests * (message?.data.length ?? 0);
    return message === null ? null : (message?.seq ?? Infinity);
  }
}
