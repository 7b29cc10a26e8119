import { javaLogin } from '../login/java.ts';
import { camel, choiceOf, jsonText, pascal } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import type { CodeText } from './code-text.ts';
import { addValues, type Dialect } from './dialect.ts';
import { pullsOf, type Program } from './program.ts';

const text = (value: string): string => jsonText(value);

const dialect: Dialect = {
  target: 'jnats',
  text,
  list: (items) => items.join(', '),
  number: (value) => (Math.abs(value) > 2_147_483_647 ? `${value}L` : String(value)),
  flag: String,
  nanos: (value) =>
    value % 1e9 === 0
      ? `Duration.ofSeconds(${value / 1e9})`
      : value % 1e6 === 0
        ? `Duration.ofMillis(${value / 1e6})`
        : `Duration.ofNanos(${value}L)`,
  time: (value) => `ZonedDateTime.parse(${text(value)})`,
  metadata: (value) =>
    `Map.ofEntries(${Object.entries(value)
      .map(([key, one]) => `Map.entry(${text(key)}, ${text(one)})`)
      .join(', ')})`,
  object: (type, members) => `${type}.builder()${members.join('')}.build()`,
  assign: (name, value) => `.${name}(${value})`,
  lineEnd: '',
  comment: (words) => `// ${words}`,
  constant(field, value) {
    const [type, word] = choiceOf(field, value);
    return `${field === 'compression' ? 'CompressionOption' : type}.${pascal(word)}`;
  },
  types: { mirror: 'Mirror', consumer: 'ConsumerSource' },
  spell: camel,
  names: {
    src: 'source',
    dest: 'destination',
    'source.name': 'sourceName',
    'source.opt_start_seq': 'startSeq',
    consumer: 'consumerSource',
    retention: 'retentionPolicy',
    max_msgs: 'maxMessages',
    max_msgs_per_subject: 'maxMessagesPerSubject',
    max_msg_size: 'maximumMessageSize',
    discard: 'discardPolicy',
    storage: 'storageType',
    'stream.num_replicas': 'replicas',
    compression: 'compressionOption',
    allow_rollup_hdrs: 'allowRollup',
    allow_msg_ttl: 'allowMessageTtl',
    allow_atomic: 'allowAtomicPublish',
    allow_msg_counter: 'allowMessageCounter',
    allow_msg_schedules: 'allowMessageSchedules',
    sealed: null,
    first_seq: 'firstSequence',
    durable_name: 'durable',
    opt_start_seq: 'startSequence',
    opt_start_time: 'startTime',
    sample_freq: 'sampleFrequency',
    max_waiting: 'maxPullWaiting',
    rate_limit_bps: 'rateLimit',
    // The Java client has one setting for flow control and its heartbeat, so the value here is the heartbeat interval.
    flow_control: (value: unknown) => dialect.nanos(Number(value)),
  },
};

/** Generates a Java program that uses https://github.com/nats-io/nats.java. */
export const java: Program = (input, { servers, login }, code) => {
  const isWorker = input.kind === 'consumer';
  const { imports, options, methods } = javaLogin(login);
  const all = [...IMPORTS, ...(isWorker ? WORKER_IMPORTS : []), ...imports].sort();
  const more = [...(isWorker ? ['.maxReconnects(-1)'] : []), ...options]
    .map((item) => `\n            ${item}`)
    .join('');
  code.add(`// Maven or Gradle: io.nats:jnats
${all.map((name) => `import ${name};`).join('\n')}

public class ${isWorker ? 'Worker' : 'Create'} {
    public static void main(String[] args) throws Exception {
        Options options = new Options.Builder()
            .servers(new String[] {${servers.map(text).join(', ')}})${more}
            .build();
        try (Connection nc = Nats.connect(options)) {
            JetStreamManagement jsm = nc.jetStreamManagement();`);
  if (isWorker) addWorker(input, valuesOf(input), methods, code);
  else {
    code.add('            jsm.addStream(StreamConfiguration.builder()');
    addValues(code, valuesOf(input), 'stream', dialect, '                ');
    code.add('                .build());').add('        }').add('    }');
    code.add(`${methods === '' ? '' : `\n${methods.trimEnd()}\n`}}`);
  }
};

const IMPORTS = ['io.nats.client.*', 'io.nats.client.api.*', 'java.time.*', 'java.util.Map'];
const WORKER_IMPORTS = ['java.util.concurrent.Callable', 'java.util.concurrent.atomic.AtomicBoolean'];

function addWorker(
  input: CodeInput & { kind: 'consumer' },
  values: readonly Value[],
  methods: string,
  code: CodeText,
): void {
  const { deliver_subject, deliver_group, flow_control, idle_heartbeat } = input.config;
  const stream = text(input.stream);
  const { batch, millis, group } = pullsOf(input.config);
  const pull = [
    `.batchSize(${batch}).expiresIn(${millis})`,
    ...(group === null ? [] : [`.group(${text(group)})`]),
  ].join('');
  const explicitValues =
    flow_control && idle_heartbeat
      ? values.flatMap((value) =>
          value.path === 'idle_heartbeat'
            ? []
            : [value.path === 'flow_control' ? { ...value, value: idle_heartbeat } : value],
        )
      : values;
  code.add(`            // Makes the consumer, or changes the one that has its name.
            ConsumerInfo info = retry(() -> jsm.addOrUpdateConsumer(${stream}, ConsumerConfiguration.builder()`);
  addValues(code, explicitValues, 'consumer', dialect, '                ');
  code.add('                .build()));').add('');
  code.add(`            // Finishes the current message, then stops.
            AtomicBoolean isRunning = new AtomicBoolean(true);
            Thread main = Thread.currentThread();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                isRunning.set(false);
                try {
                    main.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
`);
  if (deliver_subject) {
    code.add(`            JetStreamSubscription messages = nc.jetStream().subscribe(
                null, ${deliver_group ? `${text(deliver_group)}, ` : ''}PushSubscribeOptions.bind(${stream}, info.getName()));`);
  } else {
    code.add(`            ConsumerContext consumer = nc.getConsumerContext(${stream}, info.getName());
            // Short pulls find the next leader soon.
            IterableConsumer messages = consumer.iterate(ConsumeOptions.builder()${pull}.build());`);
  }
  code.add(`            while (isRunning.get()) {
                Message message = messages.nextMessage(Duration.ofSeconds(1));
                if (message == null) continue;`);
  code.add(
    (input.config.ack_policy ?? 'none') === 'none'
      ? '                work(message);'
      : `                try {
                    work(message);
                    message.ack();
                } catch (Exception e) {
                    e.printStackTrace();
                    message.nakWithDelay(Duration.ofSeconds(1));
                }`,
  );
  code.add(`            }
        }
    }

    private static void work(Message message) throws Exception {
        System.out.println(message.getSubject() + " " + new String(message.getData()));
    }

${methods}${JAVA_RETRY}
}`);
}

/** The retry helper that is included in every generated Java program that sends requests to the cluster. */
export const JAVA_RETRY = `    /** A new leader is elected in 4 to 9 s. Until then requests fail, and are sent again. */
    private static <T> T retry(Callable<T> request) throws Exception {
        for (int tries = 1; ; tries++) {
            try {
                return request.call();
            } catch (Exception e) {
                boolean isRefused = e instanceof JetStreamApiException refusal && refusal.getErrorCode() < 500;
                if (isRefused || tries == 10) throw e;
                Thread.sleep(1_000);
            }
        }
    }`;
