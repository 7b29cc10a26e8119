import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { AckWindow } from '#features/message/service/publish/ack-window.ts';
import { headersOf } from '#features/message/service/publish/outgoing.ts';
import { publishOne, type PublishTo } from '#features/message/service/publish/publish-one.ts';
import { readWholeRange } from '#features/message/service/range/read-range.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import { isActing, takes } from '#features/message/service/transfer/check-file.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { CopiedStream, CopyPlan, LeftOut } from '../../model/copy.ts';
import type { Mask } from './mask.ts';
import { wantedRange } from './wanted-range.ts';

const MAX_WAITING = { messages: 512, bytes: 16 * 1024 * 1024 };
const MAX_PROBLEMS = 20;

/** The state of one stream that is being copied into the lab. */
export interface Copying {
  source: AccountSession;
  origin: StreamDetail;
  /** The configuration of the copy in the lab. */
  config: StreamConfig;
  /** The subject prefix that the stream uses during the copy; see `whileCopied`. */
  prefix: string | null;
  plan: CopyPlan;
  max: number | null;
  mask: Mask;
  to: PublishTo;
  signal: AbortSignal;
  /** The progress of this stream. The copy updates its counters in place. */
  state: CopiedStream;
  notify(): void;
}

export function addProblem({ problems }: CopiedStream, text: string): void {
  if (problems.length < MAX_PROBLEMS) problems.push(text);
}

/** Called for each stored message, with its sequence in the lab. */
type OnCopied = (message: Pick<StoredMessage, 'seq' | 'subject'>, seqInLab: number) => void;

/** Copies the messages of a stream, and counts each as copied, or as skipped with a reason. */
export async function copyMessages(options: Copying, onCopied: OnCopied): Promise<void> {
  const { source, origin, config, state, signal, notify } = options;
  if (config.mirror) return leave(state, 'inherited', state.messages);
  const waiting = new AckWindow(MAX_WAITING);
  let read = 0;
  try {
    const range = await wantedRange(source, origin, options.plan, options.max);
    for await (const messages of range.from > range.to ? [] : readWholeRange(source, range, { signal })) {
      for (const message of messages) {
        if (signal.aborted) return;
        read += 1;
        send(message, options, waiting, onCopied);
        if (waiting.isFull) await waiting.half();
      }
      notify();
    }
    leave(state, 'unwanted', Math.max(0, state.messages - read));
  } finally {
    await waiting.empty();
    notify();
  }
}

function send(
  message: StoredMessage,
  { config, prefix, mask, to, state }: Copying,
  waiting: AckWindow,
  onCopied: OnCopied,
): void {
  const { seq, subject, headers, data } = message;
  const [origin] = headers.find(([name]) => name.toLowerCase() === 'nats-stream-source')?.[1].split(' ') ?? [];
  if (config.sources?.some(({ name }) => name === origin)) return leave(state, 'inherited', 1);
  // Skip a subject that this stream does not capture, because another stream of the lab could store the message.
  if (prefix === null && !takes(config.subjects ?? [config.name], subject)) return leave(state, 'untaken', 1);
  const payload = mask.payload(data);
  if (payload === null) return leave(state, 'unmaskable', 1);
  const kept = headers.flatMap(([name, value]) => (isActing(name) ? [] : [[name, mask.header(name, value)] as const]));
  const outgoing = {
    subject: `${prefix ?? ''}${subject}`,
    payload,
    reply: '',
    headers: kept.length === 0 ? undefined : headersOf(kept),
  };
  waiting.enter(payload.length);
  void publishOne(outgoing, to).then((result) => {
    waiting.leave(payload.length);
    if (result.at === 'acked' && !result.ack.duplicate) {
      onCopied({ seq, subject }, result.ack.seq);
      if (headers.some(([name]) => name.toLowerCase() === 'nats-schedule'))
        addProblem(state, `The schedule on ${subject} was copied as a plain message. It does not fire in the lab.`);
      state.copied += 1;
      state.bytes += payload.length;
      return;
    }
    leave(state, result.at === 'acked' ? 'repeated' : result.at === 'refused' ? 'refused' : 'unsure', 1);
    if (result.at === 'refused') addProblem(state, `Message ${seq}: ${result.error.message}`);
  });
}

function leave(state: CopiedStream, why: LeftOut, messages: number): void {
  if (messages > 0) state.left[why] = (state.left[why] ?? 0) + messages;
}
