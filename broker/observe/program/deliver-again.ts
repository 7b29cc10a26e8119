import { setTimeout as delay } from 'node:timers/promises';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { framesOf, replyOf } from '../call/call-buffer.ts';
import { KEPT_BYTES } from '../call/model/call.ts';
import type { CallRecord, Consumer } from '../call/record.ts';
import { NEXT_PULL_MS, type RepeatedMessage } from './model/debug.ts';
import { programError } from './model/errors.ts';
import type { Repeat } from './repeat-stage.ts';
import type { Tap } from './tap.ts';

const POLL_MS = 50;
/** A program that was just restarted has this long to connect and to subscribe. */
const SUBSCRIBES_MS = 5_000;

/**
 * Gives a program a message that it has had, on one of its present connections. Returns the id of the new call.
 *
 * @param stored the message as its stream has it
 * @param taps returns those of the program's connections that can be written to
 * @throws JetlabError `not-repeated`
 */
export async function deliverAgain(
  call: CallRecord,
  stored: RepeatedMessage | null,
  cancelled: AbortSignal,
  taps: () => Tap[],
): Promise<number> {
  const repeat = repeatOf(call, stored);
  const { program } = call.client;
  const startedAt = performance.now();
  for (;;) {
    const readers = taps().flatMap((tap) => {
      const consumer = call.consumer && consumerOn(tap, call.consumer);
      return consumer === undefined ? [] : { stage: tap.repeatStage, consumer };
    });
    for (const { stage, consumer } of readers) {
      const again = stage.deliver(repeat, consumer);
      if (again !== null) return again.id;
    }

    const pulled = Promise.withResolvers<CallRecord | null>();
    const ends: (() => void)[] = readers.flatMap(({ stage, consumer }) =>
      consumer === null
        ? []
        : stage.deliverLater(repeat, consumer, (again) => {
            for (const end of ends) end();
            pulled.resolve(again);
          }),
    );
    const again = await Promise.race([pulled.promise, delay(POLL_MS, null, { signal: cancelled }).catch(() => null)]);
    for (const end of ends) end();
    if (again !== null) return again.id;
    if (cancelled.aborted) throw refusal('The request was cancelled.', 'Try it again.');
    if (performance.now() - startedAt < (ends.length > 0 ? NEXT_PULL_MS : SUBSCRIBES_MS)) continue;
    const source = call.consumer ? `${call.consumer.stream}/${call.consumer.name}` : call.subject;
    if (taps().length === 0) throw refusal(`${program} is not connected.`, 'Start it, and try again.');
    throw refusal(`${program} does not ask for messages of ${source}.`, 'Let it run on, and try again.');
  }
}

/** After a restart, a program can have a new consumer of the same stream. */
function consumerOn({ reader }: Tap, consumer: Consumer): Consumer | undefined {
  const own = [...reader.consumers].filter(({ stream, config }) => stream === consumer.stream && !config?.isOrdered);
  if (own.includes(consumer)) return consumer;
  return own.length === 1 && !consumer.config?.isDurable ? own[0] : undefined;
}

function repeatOf(call: CallRecord, stored: RepeatedMessage | null): Repeat {
  const { operation, subject, consumer, client } = call;
  if (client.protocol === 'websocket')
    throw refusal('Jetlab only reads a WebSocket.', 'Let the program connect to a nats:// address.');
  if (consumer?.config?.isOrdered || /^receive (?:key|object)/.test(operation))
    throw refusal(
      'It came through an ordered consumer or a watch. The client would take a repeat for a gap, and replace its consumer.',
      'Start the reader at that sequence instead.',
    );
  const open = consumer?.open.get(call.sequence ?? 0);
  if (open?.outcome === 'waiting' && open.client.closedAt === null && !open.rare?.isRepeat)
    throw refusal(`${open.client.program} still has it.`, 'Let it answer, or restart it.');
  const [frame] = framesOf(call);
  if (frame === undefined || (operation !== 'handle' && operation !== 'receive'))
    throw refusal('This call is no message that a program has received.', 'Choose a call "handle" or "receive".');

  const { headers, payload, size } = frame;
  const reply = replyOf(frame);
  const was = readAckSubject(reply ?? undefined) ?? { isRequest: reply !== null };
  const isWhole = payload?.length === size && headers.length < KEPT_BYTES && !/:[ \t]*\*+\r/.test(headers.toString());
  if (isWhole) return { subject, headers: Buffer.from(headers), payload: Buffer.from(payload), was };
  if (stored !== null)
    return {
      subject,
      headers: Buffer.from(stored.headers, 'base64'),
      payload: Buffer.from(stored.payload, 'base64'),
      was,
    };
  throw refusal(
    'No stream has it, and the call log keeps only 4 kB of a message, and no secret headers.',
    'Publish it again.',
  );
}

function refusal(reason: string, wayOut: string) {
  return programError('not-repeated', { reason, wayOut });
}
