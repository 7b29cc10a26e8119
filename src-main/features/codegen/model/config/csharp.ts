import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { csharpClient } from '../login/csharp.ts';
import { jsonText, pascal, seconds } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import type { CodeText } from './code-text.ts';
import { addValues, type Dialect } from './dialect.ts';
import { pullsOf, type Program } from './program.ts';

const text = (value: string): string => jsonText(value);

const dialect: Dialect = {
  target: 'NATS.Net',
  text,
  list: (items) => `[${items.join(', ')}]`,
  number: String,
  flag: String,
  nanos(value) {
    if (value % 1e6 === 0) return `TimeSpan.FromSeconds(${seconds(value)})`;
    return value % 100 === 0 ? `TimeSpan.FromTicks(${value / 100})` : null;
  },
  time: (value) => `DateTimeOffset.Parse(${text(value)})`,
  metadata: (value) =>
    `new Dictionary<string, string> { ${Object.entries(value)
      .map(([key, one]) => `[${text(key)}] = ${text(one)}`)
      .join(', ')} }`,
  object: (type, members) => `new ${type} { ${members.join(', ')} }`,
  assign: (name, value) => `${name} = ${value}`,
  lineEnd: ',',
  comment: (words) => `// ${words}`,
  constant: (field, value) =>
    `${field in StreamConfig.shape ? 'Stream' : 'Consumer'}Config${pascal(field)}.${pascal(value)}`,
  types: { mirror: 'StreamSource', sources: 'StreamSource', external: 'ExternalStreamSource' },
  spell: pascal,
  names: {
    consumer_limits: null,
    first_seq: null,
    allow_msg_ttl: 'AllowMsgTTL',
    subject_delete_marker_ttl: 'SubjectDeleteMarkerTTL',
    allow_atomic: 'AllowAtomicPublish',
    allow_batched: 'AllowBatchPublish',
    priority_timeout: 'PinnedTTL',
  },
};

/** Generates a C# program that uses the package NATS.Net (https://github.com/nats-io/nats.net). */
export const csharp: Program = (input, { servers, login }, code) => {
  const isWorker = input.kind === 'consumer';
  code.add('// dotnet add package NATS.Net');
  const client = csharpClient(servers, login);
  if (isWorker || client.includes('NatsOpts')) code.add('using NATS.Client.Core;');
  if (isWorker) code.add('using NATS.Client.JetStream;');
  code.add('using NATS.Client.JetStream.Models;').add('using NATS.Net;').add('');
  code.add(`await using var client = ${client};`);
  code.add('var js = client.CreateJetStreamContext();').add('');
  if (isWorker) addWorker(input, valuesOf(input), code);
  else {
    code.add('await js.CreateStreamAsync(new StreamConfig').add('{');
    addValues(code, valuesOf(input), 'stream', dialect, '    ');
    code.add('});');
  }
};

function addWorker(input: CodeInput & { kind: 'consumer' }, values: readonly Value[], code: CodeText): void {
  const { deliver_subject, deliver_group, ack_policy } = input.config;
  const acks = (ack_policy ?? 'none') !== 'none';
  const { batch, millis, group } = pullsOf(input.config);
  const limits = [
    `MaxMsgs = ${batch}, Expires = TimeSpan.FromMilliseconds(${millis})`,
    ...(group === null ? [] : [`PriorityGroup = new NatsJSPriorityGroupOpts { Group = ${text(group)} }`]),
  ];
  code.add('// Makes the consumer, or changes the one that has its name.');
  code.add(`var consumer = await Retry(() => js.CreateOrUpdateConsumerAsync(${text(input.stream)}, new ConsumerConfig`);
  code.add('{');
  addValues(code, values, 'consumer', dialect, '    ');
  code.add(`}));

// Finishes the current message, then stops.
using var end = new CancellationTokenSource();
Console.CancelKeyPress += (_, pressed) =>
{
    pressed.Cancel = true;
    end.Cancel();
};

try
{`);
  if (deliver_subject) {
    const queue = deliver_group ? `, queueGroup: ${text(deliver_group)}` : '';
    code.add('    // This client reads what is pushed as plain messages, and acks are replies to them.');
    code.add(
      `    await foreach (var message in client.SubscribeAsync<string>(${text(deliver_subject)}${queue}, cancellationToken: end.Token))`,
    );
  } else {
    code.add('    // Short pulls find the next leader soon.');
    code.add(`    var pulls = new NatsJSConsumeOpts { ${limits.join(', ')} };`);
    code.add(
      '    await foreach (var message in consumer.ConsumeAsync<string>(opts: pulls, cancellationToken: end.Token))',
    );
  }
  const [ack, nak] = deliver_subject
    ? ['ReplyAsync("+ACK")', 'ReplyAsync("-NAK")']
    : ['AckAsync()', 'NakAsync(new AckOpts { NakDelay = TimeSpan.FromSeconds(1) })'];
  code.add('    {');
  code.add(
    acks
      ? `        try
        {
            await Work(message.Subject, message.Data);
            await message.${ack};
        }
        catch (Exception error)
        {
            Console.Error.WriteLine(error);
            await message.${nak};
        }`
      : '        await Work(message.Subject, message.Data);',
  );
  code.add(`    }
}
catch (OperationCanceledException)
{
}

static Task Work(string subject, string? body)
{
    Console.WriteLine($"{subject} {body}");
    return Task.CompletedTask;
}

${CSHARP_RETRY}`);
}

/** The retry helper that is included in every generated C# program that sends requests to the cluster. */
export const CSHARP_RETRY = `// A new leader is elected in 4 to 9 s. Until then requests fail, and are sent again.
static async Task<T> Retry<T>(Func<ValueTask<T>> request)
{
    for (var tries = 1; ; tries++)
    {
        try
        {
            return await request();
        }
        catch (NatsException error) when (tries < 10 && error is not NatsJSApiException { Error.Code: < 500 })
        {
            await Task.Delay(1_000);
        }
    }
}`;
