import { Buffer } from 'node:buffer';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import { messageError } from '#features/message/model/errors.ts';
import { headersOf, outgoingOf, type Outgoing } from '#features/message/service/publish/outgoing.ts';
import { publishOne } from '#features/message/service/publish/publish-one.ts';
import type { PublishService } from '#features/message/service/publish/publish-service.ts';
import { readMessage } from '#features/message/service/read-message.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { Target } from '#features/target/service/target.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { deadLetters as deadLettersPart } from '../../contract/dead-letters.ts';
import { type DeadLetterCapture } from '../../model/dead-letters.ts';
import { consumerError } from '../../model/errors.ts';
import { planRepublish } from '../../model/republish.ts';
import { createCapture, findCapture } from './capture.ts';
import {
  isGone,
  messageOf,
  parseLetter,
  readLetters,
  resolveLetter,
  type Advisory,
  type Captured,
} from './read-letters.ts';
import { noticesOf, republishFacts } from './republish-facts.ts';

const POLL_MS = 750;
/**
 * Matches the headers that must be dropped when a message is republished. If they were kept, the server would refuse or
 * ignore the republished message, or delete newer messages.
 */
const ONCE = /^Nats-(Msg-Id|Expected-.*|Batch-.*|Stream-Source|Rollup|Counter-Sources|Scheduler|Schedule-Next)$/i;

type Removed = OutputOf<'deadLetters.remove'>['removed'];

/**
 * Lists, republishes and deletes dead letters: messages that reached a consumer's `max_deliver` or were terminated by a
 * client.
 */
export class DeadLetterService {
  readonly served: Served<typeof deadLettersPart>;
  readonly #target: Target;
  readonly #publish: PublishService;

  constructor(options: { target: Target; publish: PublishService }) {
    this.#target = options.target;
    this.#publish = options.publish;
    this.served = serve(deadLettersPart, {
      'deadLetters.capture': () => this.#captureSource(),
      'deadLetters.create': async (wanted) => {
        const made = await createCapture(this.#target.run.account, wanted);
        this.#target.runOrNull?.pollNow();
        return made;
      },
      'deadLetters.list': async (asked) => {
        const { account } = this.#target.run;
        const { letters, next } = await readLetters(account, await this.#captured(), asked);
        return { letters: await Promise.all(letters.map((letter) => resolveLetter(account, letter))), next };
      },
      'deadLetters.message': async ({ stream, seq }) => {
        const { subject, headers, data } = await readMessage(this.#target.run.account, stream, seq);
        const pairs = headers.map(([name, value]): [string, string] => [name, value]);
        return { subject, headers: pairs, payload: Buffer.from(data).toString('base64') };
      },
      'deadLetters.plan': async (asked) =>
        planRepublish(await republishFacts(this.#target.run.account, await this.#captured(), asked)),
      'deadLetters.forget': async (asked) => {
        const capture = await this.#captured();
        const notices = await noticesOf(this.#target.run.account, capture, asked);
        for (const { advisorySeq } of notices) await this.#delete(capture.stream, advisorySeq);
        return { notices: notices.length };
      },
      'deadLetters.republish': (asked) => this.#republish(asked),
      'deadLetters.remove': async ({ advisorySeq, message, advisory }) => {
        const { stream } = await this.#captured();
        return { removed: await this.#remove(await this.#letter(stream, advisorySeq), stream, { message, advisory }) };
      },
    });
  }

  async #republish(options: InputOf<'deadLetters.republish'>): Promise<OutputOf<'deadLetters.republish'>> {
    const { stream } = await this.#captured();
    const letter = await this.#letter(stream, options.advisorySeq);
    const to = await this.#publish.to({
      how: 'jetstream',
      timeoutMs: options.draft?.timeoutMs ?? EMPTY_DRAFT.timeoutMs,
    });
    const message =
      options.draft === null
        ? asItWas(await messageOf(this.#target.run.account, letter), options.subject ?? null)
        : outgoingOf({ ...options.draft, how: 'jetstream' })({ index: 0, now: Date.now(), random: Math.random });
    await this.#publish.checkContext(message.payload.length);
    const result = await publishOne(message, to);
    // Delete nothing unless the new message was stored. A duplicate is acked, but not stored.
    if (result.at !== 'acked' || result.ack.duplicate) return { result, removed: [] };
    const removed = await this.#remove(letter, stream, {
      message: options.removeMessage,
      advisory: options.removeAdvisory,
    });
    for (const seq of options.removeAdvisory ? (options.moreAdvisories ?? []) : []) await this.#delete(stream, seq);
    return { result, removed };
  }

  /** Deletes the message, the advisory or both. A message that no longer exists counts as deleted. */
  async #remove(letter: Advisory, capture: string, what: { message: boolean; advisory: boolean }): Promise<Removed> {
    const removed: Removed = [];
    if (what.message) {
      const isThere = await messageOf(this.#target.run.account, letter).catch((error: unknown) => {
        if (!isGone(error)) throw error;
      });
      if (isThere) await this.#delete(letter.stream, letter.streamSeq);
      removed.push('message');
    }
    if (what.advisory) {
      await this.#delete(capture, letter.advisorySeq);
      removed.push('advisory');
    }
    return removed;
  }

  async #delete(stream: string, seq: number): Promise<void> {
    const request = `the deletion of message ${seq} of ${stream}`;
    const { account } = this.#target.run;
    await account.api.deleteMessage(stream, { seq, no_erase: true }, { request, stream }).catch((error: unknown) => {
      // Ignore the server errors 10043 and 10057, which mean that the message no longer exists.
      const isMissing = isJetlabError(error, 'server-refused') && [10043, 10057].includes(error.details.serverCode);
      if (!isMissing) throw error;
    });
  }

  /** @throws JetlabError `message-not-found` if the advisory no longer exists, or if the message is not an advisory */
  async #letter(capture: string, advisorySeq: number): Promise<Advisory> {
    const letter = parseLetter(await readMessage(this.#target.run.account, capture, advisorySeq));
    if (letter === null) throw messageError('message-not-found', { stream: capture, seq: advisorySeq });
    return letter;
  }

  /** @throws JetlabError `dead-letters-not-kept`, or the error that made the lookup fail */
  async #captured(): Promise<Captured> {
    const capture = await findCapture(this.#target.run.account);
    if (capture.at === 'captured') return capture;
    throw consumerError('dead-letters-not-kept', { reason: capture.at === 'unknown' ? capture.reason : null });
  }

  #captureSource(): ValueSource<DeadLetterCapture> {
    return {
      subscribe: (deliver) => {
        let isOver = false;
        let timer: NodeJS.Timeout | null = null;
        let reported = '';
        const poll = async (): Promise<void> => {
          const account = this.#target.runOrNull?.account;
          const capture: DeadLetterCapture =
            account === undefined
              ? { at: 'unknown', reason: 'The cluster is not running.' }
              : await findCapture(account);
          if (isOver) return;
          const next = JSON.stringify(capture);
          if (next !== reported) deliver(capture);
          reported = next;
          timer = setTimeout(() => void poll(), POLL_MS);
        };
        void poll();
        return () => {
          isOver = true;
          if (timer !== null) clearTimeout(timer);
        };
      },
    };
  }
}

function asItWas({ subject, headers, data }: StoredMessage, other: string | null): Outgoing {
  const kept = headers.filter(([name]) => !ONCE.test(name));
  return {
    subject: other ?? subject,
    payload: data,
    reply: '',
    headers: kept.length === 0 ? undefined : headersOf(kept),
  };
}
