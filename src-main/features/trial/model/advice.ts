import { isKeyWrite, isObjectChunk, isObjectWrite } from '#broker/observe/program/model/ledger.ts';
import type { Mistake, MistakeKind } from '#broker/observe/verdict/model/verdict.ts';

/** Explains why a program's behaviour is a mistake, and how to fix it. */
export interface Advice {
  why: string;
  mend: string;
  /**
   * The fix as code for the client library that the program names in CONNECT; `null` if Jetlab has no code for that
   * library.
   */
  code: string | null;
}

type Language = 'js' | 'python' | 'go' | 'java' | 'rust' | 'dotnet';
type Lines = Record<Language, string>;

/** Maps the beginning of `lang` in a client's CONNECT to the language of the code examples. */
const LANGUAGES: [RegExp, Language][] = [
  [/^(nats\.(js|ws|deno)|node)/i, 'js'],
  [/^python/i, 'python'],
  [/^go$/i, 'go'],
  [/^java$/i, 'java'],
  [/^rust/i, 'rust'],
  [/^(\.net|csharp)/i, 'dotnet'],
];

const WITH_ID: Lines = {
  js: 'await js.publish(subject, data, { msgID: order.id });',
  python: 'await js.publish(subject, data, headers={"Nats-Msg-Id": order_id})',
  go: '_, err := js.Publish(ctx, subject, data, jetstream.WithMsgID(order.ID))',
  java: 'js.publish(subject, data, PublishOptions.builder().messageId(order.id()).build());',
  rust: 'js.send_publish(subject, PublishMessage::build().payload(data).message_id(&order.id)).await?.await?;',
  dotnet: 'await js.PublishAsync(subject, data, opts: new NatsJSPubOpts { MsgId = order.Id });',
};

const RETRY: Lines = {
  js: `for (let pause = 100; ; pause = Math.min(2 * pause, 2000)) {
  try {
    return await js.publish(subject, data, { msgID: order.id });
  } catch {
    await new Promise((resolve) => setTimeout(resolve, pause));
  }
}`,
  python: `pause = 0.1
while True:
    try:
        return await js.publish(subject, data, headers={"Nats-Msg-Id": order_id})
    except nats.errors.Error:
        await asyncio.sleep(pause)
        pause = min(2 * pause, 2)`,
  go: `for pause := 100 * time.Millisecond; ctx.Err() == nil; pause = min(2*pause, 2*time.Second) {
	if _, err := js.Publish(ctx, subject, data, jetstream.WithMsgID(order.ID)); err == nil {
		break
	}
	time.Sleep(pause)
}`,
  java: `for (long pause = 100; ; pause = Math.min(2 * pause, 2000)) {
  try {
    return js.publish(subject, data, PublishOptions.builder().messageId(order.id()).build());
  } catch (IOException | JetStreamApiException e) {
    Thread.sleep(pause);
  }
}`,
  rust: `let mut pause = Duration::from_millis(100);
while publish_with_id(&js, &order).await.is_err() {
    tokio::time::sleep(pause).await;
    pause = (pause * 2).min(Duration::from_secs(2));
}`,
  dotnet: `for (var pause = 100; ; pause = Math.Min(2 * pause, 2000)) {
  try {
    var ack = await js.PublishAsync(subject, data, opts: new NatsJSPubOpts { MsgId = order.Id });
    if (ack.Error == null) return ack;
  } catch (NatsException) { }
  await Task.Delay(pause);
}`,
};

const WORK_THEN_ACK: Lines = {
  js: 'await handle(message);\nmessage.ack();',
  python: 'await handle(message)\nawait message.ack()',
  go: 'if err := handle(msg); err == nil {\n\tmsg.Ack()\n}',
  java: 'handle(message);\nmessage.ack();',
  rust: 'handle(&message).await?;\nmessage.ack().await?;',
  dotnet: 'await Handle(message);\nawait message.AckAsync();',
};

const RESULT_WITH_ID: Lines = {
  js: 'await js.publish(subject, result, { msgID: `${message.info.stream}-${message.seq}` });',
  python:
    'meta = message.metadata\nawait js.publish(subject, result, headers={"Nats-Msg-Id": f"{meta.stream}-{meta.sequence.stream}"})',
  go: 'meta, _ := msg.Metadata()\n_, err := js.Publish(ctx, subject, result, jetstream.WithMsgID(fmt.Sprint(meta.Stream, "-", meta.Sequence.Stream)))',
  java: 'String id = message.metaData().getStream() + "-" + message.metaData().streamSequence();\njs.publish(subject, result, PublishOptions.builder().messageId(id).build());',
  rust: 'let info = message.info()?;\nlet id = format!("{}-{}", info.stream, info.stream_sequence);\njs.send_publish(subject, PublishMessage::build().payload(result).message_id(id)).await?.await?;',
  dotnet:
    'var id = $"{message.Metadata?.Stream}-{message.Metadata?.Sequence.Stream}";\nawait js.PublishAsync(subject, result, opts: new NatsJSPubOpts { MsgId = id });',
};

const RECONNECT: Lines = {
  js: 'await connect({ servers, reconnect: true, maxReconnectAttempts: -1 });',
  python: 'await nats.connect(servers, allow_reconnect=True, max_reconnect_attempts=-1)',
  go: 'nats.Connect(urls, nats.MaxReconnects(-1))',
  java: 'Nats.connect(new Options.Builder().servers(urls).maxReconnects(-1).build());',
  rust: 'ConnectOptions::new().max_reconnects(None).connect(urls).await?;',
  dotnet: 'new NatsConnection(new NatsOpts { Url = urls, MaxReconnectRetry = -1 });',
};

const UNSURE = 'Without an ack a program cannot know whether its message is stored.';
const SEND_AGAIN = 'Send it again with the same Nats-Msg-Id, after a growing pause, until it is acked.';
const OR_REPORT =
  'If the program hands the error to its caller instead, let the command of --drive fail then, or allow lost.';
const TRY_LONGER =
  'It gives up too soon: an election can take 10 s. Let it pause between its tries, and try more often.';
const OR_SET_ASIDE = 'Or nak the input with a delay, and ack it only when its result or a dead letter is stored.';
const OR_NAK = 'Or nak the input, and ack it only when its result is stored.';

const ADVICE: Record<MistakeKind, [why: string, mend: string, code?: Lines]> = {
  'not-sent-again': [`${UNSURE} This one is not.`, `${SEND_AGAIN} Each publish needs a time limit for that.`, RETRY],
  'not-sent-after-crash': [
    'The caller takes the work as done. A message that is only in memory, or marked as sent before its ack, ends with the process.',
    'Answer after the ack, or keep the message in an outbox until it is acked. If the program sends it later, give a longer --patience.',
  ],
  'refusal-ignored': ['A refused message is not stored. Every election refuses some.', SEND_AGAIN, RETRY],
  'no-ack-asked': [
    'A core publish gets no answer, so the program never learns that it was lost.',
    `Publish through JetStream. ${SEND_AGAIN}`,
    RETRY,
  ],
  'gone-after-ack': [
    'An ack is only as safe as the stream. One in memory, or with one replica, does not survive every failure of a node.',
    'Give the stream file storage and three replicas.',
  ],
  'ack-before-work': [
    'An ack tells the consumer that the work is done. A crash after it loses the work.',
    'Ack when the result is stored.',
    WORK_THEN_ACK,
  ],
  'acked-without-result': [
    'A message that comes again may not be done yet. Its first delivery can have been lost, or cut off by a crash.',
    'Ack when the result is stored. Skip a message only if its result exists, and mark it as done after the work.',
    WORK_THEN_ACK,
  ],
  'id-reused': [
    'Within its duplicate_window, a stream stores only the first message with an id. It acks the others too.',
    'Make the Nats-Msg-Id name the message itself: not its customer or its kind, and no counter that starts again. Two messages about one order need two ids, also on different subjects.',
  ],
  'never-delivered-again': [
    'A delivery can be lost on its way, or in a crash. Only a consumer that outlives the program, waits for an ack of each message and may try again notices that.',
    'Give the consumer a durable name, ack_policy explicit and a max_deliver above 1, and ack each message after its work.',
    WORK_THEN_ACK,
  ],
  'retry-without-id': [
    `${UNSURE} The stream knows a retry only by its id.`,
    'Give each message a Nats-Msg-Id.',
    WITH_ID,
  ],
  'retry-with-new-id': [
    'The stream knows a retry only by its id, and a new one looks like a new message.',
    'Make the id once for each message, outside of the loop that retries.',
    WITH_ID,
  ],
  'retry-too-late': [
    'A stream remembers ids only for its duplicate_window.',
    'Make the duplicate_window of the stream longer than the program retries.',
  ],
  'work-repeated': [
    'A consumer delivers at least once. Every lost ack and every crash brings a message again.',
    'Give the result an id that follows from the message, so that the stream drops the second one.',
    RESULT_WITH_ID,
  ],
  'redelivery-too-late': [
    'Both results have the same Nats-Msg-Id, but a stream remembers ids only for its duplicate_window.',
    'Make the duplicate_window of the stream longer than a redelivery can take.',
  ],
  'update-repeated': [
    'A write without an ack may be stored, and a consumer delivers at least once. A bucket does not know a repeat.',
    'Keep the id of the message in the key or its value, and skip a message that is already in it.',
  ],
  'retry-overtaken': [
    'Readers get the messages of this subject in another order than the program sent them.',
    'Wait for the ack of a message before you publish the next one on the same subject.',
  ],
  'redelivery-overtaken': [
    'A message that comes again comes after later ones.',
    'Give the consumer max_ack_pending 1, with one consumer for each partition of the keys.',
  ],
  'retry-at-once': [
    'A program that retries without a pause floods the servers when they are weakest.',
    'Wait before each retry, and longer each time.',
    RETRY,
  ],
  'never-acks': [
    'The consumer delivers each message again and again, and stops at max_ack_pending.',
    'Ack each message after its work.',
    WORK_THEN_ACK,
  ],
  ended: [
    'Such a fault is a normal part of running a cluster. The program needed a restart.',
    'Catch the error, and try again after a pause.',
    RETRY,
  ],
  'no-reconnect': [
    'Every restart of a node ends its connections.',
    'Let the client reconnect without a limit.',
    RECONNECT,
  ],
  silent: [
    'The program is connected, and does nothing. Nobody gets an error.',
    'Give every publish and every request for messages a time limit, and start again after an error.',
  ],
  'lease-overwritten': [
    'A process can stall for longer than its lease lasts. It then still takes itself for the holder, and there are two.',
    'Renew with an update that expects the revision of the last renewal, and step down when that fails.',
  ],
  'check-failed': [
    'The check passed before this situation. Any message can come again, and a crash can come between work and ack.',
    'Store the id of each message in the same transaction as its work, skip a known id, and ack after the commit.',
  ],
};

/** Advice for a failed write of a key. Unlike a publish, such a write needs no Nats-Msg-Id. */
const WRITE_AGAIN = 'Write the key again after a growing pause, until the write is acked.';
const FOR_KEYS: Partial<Record<MistakeKind, string>> = {
  'not-sent-again': WRITE_AGAIN,
  'refusal-ignored': WRITE_AGAIN,
};

/** Advice for the put of an object, which takes no Nats-Msg-Id. */
const PUT_AGAIN = 'Put the object again after a growing pause, until the put succeeds.';
const FOR_OBJECTS: Partial<Record<MistakeKind, string>> = {
  'not-sent-again': PUT_AGAIN,
  'refusal-ignored': PUT_AGAIN,
  'work-repeated': 'Give the object a name that follows from the message, so that the second put replaces the first.',
};

const JOB_ENDED: Omit<Advice, 'code'> = {
  why: 'Such a fault is a normal part of running a cluster. The job did not finish its work.',
  mend: 'Catch the error, and try again after a pause. If a scheduler runs the job again instead, allow stuck.',
};

/**
 * Returns the advice for a mistake, with code for the program's client library where the code fits.
 *
 * @param client the field `lang` of the program's CONNECT
 * @param shape.version the version of that client
 * @param shape.isWorker whether the program publishes its results for messages that it consumes and acks
 */
export function adviceOn(
  { kind, message, tries }: Mistake,
  client: string | null,
  { isJob, isWorker, version = null }: { isJob: boolean; isWorker: boolean; version?: string | null },
): Advice {
  const [why, usual, lines] = ADVICE[kind];
  if (isJob && kind === 'ended') return { ...JOB_ENDED, code: null };
  const isObject = message !== null && (isObjectChunk(message) || isObjectWrite(message));
  const forStore = isObject ? FOR_OBJECTS[kind] : message !== null && isKeyWrite(message) ? FOR_KEYS[kind] : undefined;
  const isGivenUp = kind === 'not-sent-again' || kind === 'refusal-ignored';
  if (isGivenUp && tries !== undefined)
    return { why, mend: `${TRY_LONGER} ${isWorker ? OR_SET_ASIDE : OR_REPORT}`, code: null };
  const mend = [forStore ?? usual, ...(isGivenUp ? [isWorker ? OR_NAK : OR_REPORT] : [])].join(' ');
  if (forStore !== undefined) return { why, mend, code: null };
  const [, language] = LANGUAGES.find(([pattern]) => pattern.test(client ?? '')) ?? [];
  const code = (language && lines?.[language]) ?? null;
  return { why, mend, code: code && language === 'go' && isFirstGoApi(version) ? inFirstGoApi(code) : code };
}

/** What stands above the code of a mend. A framework has its own words for the same. */
export const EXAMPLE = 'An example for the plain client:';

/** The package `jetstream` came with nats.go 1.26. */
function isFirstGoApi(version: string | null): boolean {
  return Number(/^1\.(\d+)/.exec(version ?? '')?.[1]) < 26;
}

function inFirstGoApi(code: string): string {
  return code.replaceAll('Publish(ctx, ', 'Publish(').replaceAll('jetstream.WithMsgID', 'nats.MsgId');
}
