import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { pickCases } from '#broker/testing/case-count.ts';
import { importFiles } from '../files/files.ts';
import { accountOf } from '../remarks/account.ts';
import { mutantsOf, twinsOf, type Mutant, type Syntax } from '../testing/mutations.ts';

/*
 * Mutates each value in a sample of each format: its type, its spelling, its letter case, and the keys beside it. Each
 * mutation must either end up in the design or be mentioned in the import's report.
 */

const STREAM = {
  name: 'A',
  description: 'parcels',
  subjects: ['a.>'],
  retention: 'interest',
  max_age: 60e9,
  max_msgs: 9,
  deny_delete: false,
  metadata: { team: 'shop' },
  placement: { cluster: 'east', tags: ['ssd'] },
  sources: [{ name: 'B', opt_start_seq: 5, subject_transforms: [{ src: 'b.>', dest: 'c.>' }] }],
};
const CONSUMER = { durable_name: 'w', ack_policy: 'all', filter_subject: 'a.x', deliver_group: 'g', backoff: [2e9] };
const STATE = { messages: 1, last_ts: '2030-01-01T00:00:00Z' };
const resource = (apiVersion: string, kind: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name: 'one' },
  spec,
});
const NACK = 'jetstream.nats.io/v1beta2';
const MESSAGE = { payload: { type: 'object' }, examples: [{ payload: 'paid' }] };
const page = (text: string): string => `---\n${text}---\n`;

interface Sample {
  value: object;
  /** The files of the import, given the text of the sample. */
  files?: (text: string) => Record<string, string>;
  syntaxes?: Syntax[];
  /** Matches the titles of the mutations to ignore, such as mutations of a name that only links two items. */
  labels?: RegExp;
}

const CATALOG = {
  'channels/c/index.md': {
    id: 'c',
    version: '1.0.0',
    address: 'shop.{branch}',
    parameters: { branch: { enum: ['north'], examples: ['north'], description: 'where' } },
  },
  'events/Paid/index.md': { id: 'Paid', version: '1.0.0', summary: 'paid', owners: ['shop'], channels: [{ id: 'c' }] },
  'services/S/index.md': { id: 'S', version: '1.0.0', sends: [{ id: 'Paid', to: [{ id: 'c' }] }], receives: ['Paid'] },
};

const SAMPLES: Record<string, Sample> = {
  'AsyncAPI 3': {
    value: {
      asyncapi: '3.0.0',
      info: { title: 'shop', description: 'sells' },
      channels: {
        paid: {
          address: 'orders.{id}.{kind}',
          description: 'paid',
          'x-kind': 'event',
          'x-rate': 5,
          'x-owner': 'team',
          parameters: {
            id: { enum: ['a'], examples: ['a'], description: 'which' },
            kind: { $ref: '#/components/parameters/kind' },
          },
          messages: { paid: MESSAGE },
        },
        other: { bindings: { nats: { subject: 'other.x' } } },
      },
      operations: {
        take: {
          action: 'receive',
          channel: { $ref: '#/channels/paid' },
          'x-service': 'mail',
          bindings: { nats: { queue: 'workers' } },
        },
      },
      components: { parameters: { kind: { 'x-type': 'uuid', 'x-distinct': 3 } }, schemas: { Id: { type: 'string' } } },
    },
  },
  'AsyncAPI 2': {
    value: {
      asyncapi: '2.6.0',
      info: { title: 'shop' },
      channels: {
        'orders.{id}.{at}': {
          parameters: { id: { schema: { enum: ['a'] } }, at: { schema: { format: 'date' } } },
          publish: { bindings: { nats: { queue: 'workers' } }, message: { oneOf: [MESSAGE] } },
        },
        clicks: {
          bindings: { kafka: { topic: 'web.clicks' } },
          subscribe: { message: { $ref: '#/components/messages/Click' } },
        },
        mails: { subscribe: { bindings: { amqp: { cc: ['mail.sent'] } } } },
      },
      components: { messages: { Click: MESSAGE } },
    },
  },
  ...Object.fromEntries(
    Object.entries(CATALOG).map(([path, value]): [string, Sample] => [
      `EventCatalog, ${path}`,
      {
        value,
        syntaxes: ['yaml'],
        labels: /^version |^id ← (?!"Id)|^(?:a twin of )?sends\.0(?:\.| with another )id/,
        files: (text) => ({
          ...Object.fromEntries(Object.entries(CATALOG).map(([other, own]) => [other, page(stringify(own))])),
          [path]: page(text),
        }),
      },
    ]),
  ),
  'a stream of NACK': {
    labels: /^metadata\.name /,
    value: resource(NACK, 'Stream', {
      name: 'A',
      description: 'parcels',
      subjects: ['a.>'],
      storage: 'file',
      maxAge: '1h',
      replicas: 3,
      denyDelete: false,
      metadata: { team: 'shop' },
      placement: { cluster: 'east', tags: ['ssd'] },
      sources: [{ name: 'B', optStartSeq: 5, externalApiPrefix: 'hub' }],
    }),
  },
  'a consumer of NACK': {
    labels: /^metadata\.name /,
    value: resource(NACK, 'Consumer', {
      streamName: 'A',
      durableName: 'w',
      deliverPolicy: 'new',
      ackPolicy: 'explicit',
      ackWait: '9s',
      filterSubjects: ['a.x'],
      sampleFreq: '50',
      backoff: ['9s'],
    }),
  },
  'a bucket of NACK, in a list': {
    labels: /metadata\.name|^(?:apiVersion|kind) |another apiVersion/,
    value: {
      apiVersion: 'v1',
      kind: 'List',
      items: [
        resource(NACK, 'KeyValue', {
          bucket: 'flags',
          description: 'on',
          history: 5,
          ttl: '1h',
          limitMarkerTtl: 2e9,
          storage: 'memory',
          compression: true,
        }),
      ],
    },
  },
  'JSON configurations': { value: [STREAM, { stream_name: 'A', config: CONSUMER }] },
  'a backup': { value: { config: STREAM, state: STATE }, syntaxes: ['json'] },
  '/jsz': {
    // Only the configurations count. All else is the state of the server.
    syntaxes: ['json'],
    labels: /^(?!.*\.config\.)/,
    value: {
      config: { max_memory: 1 },
      account_details: [
        {
          name: 'SHOP',
          stream_detail: [
            {
              name: 'A',
              created: 'then',
              config: { name: 'A', subjects: ['a.>'] },
              state: STATE,
              consumer_detail: [{ stream_name: 'A', name: 'w', created: 'then', config: CONSUMER, delivered: {} }],
            },
          ],
        },
      ],
    },
  },
  'the file of --config': {
    value: STREAM,
    syntaxes: ['json'],
    files: (text) => ({ 'a.json': text, 'init.sh': 'nats stream add --config a.json' }),
  },
  'streams of a project': {
    // For an unknown key, the import's report names the fields below the key, but not the key itself.
    labels: /^consumers ← "Consumers"/,
    value: {
      app: {
        url: 'here',
        streams: [
          {
            name: 'A',
            purpose: 'parcels',
            subjects: ['a.>'],
            maxAge: '1h',
            replicas: 3,
            storage: 'memory',
            consumers: { w: { filterSubject: 'a.x', ack: 'all', queue: 'g' } },
          },
        ],
      },
      more: { stream: { name: 'B', subjects: ['b.>'] } },
      consumers: [{ name: 'v', stream: 'A', filter: 'a.y', ackPolicy: 'all' }],
    },
  },
  'Kafka resources': {
    labels: /^metadata\.name /,
    value: resource('kafka.strimzi.io/v1beta2', 'KafkaTopic', {
      topicName: 'web.clicks',
      config: { 'retention.ms': 60000, 'cleanup.policy': 'delete' },
    }),
  },
  JulieOps: {
    value: {
      context: 'shop',
      source: 'web',
      projects: [
        {
          name: 'p',
          consumers: [{ principal: 'User:mail' }],
          topics: [{ name: 'clicks', dataType: 'avro', producers: [{ principal: 'User:web' }] }],
        },
      ],
      special_topics: [{ name: 'odd' }],
    },
  },
  topicctl: { value: { meta: { name: 'clicks' }, spec: { partitions: 3 } } },
  'RabbitMQ definitions': {
    labels: /vhost/,
    value: {
      exchanges: [{ name: 'shop', vhost: '/', type: 'topic' }],
      queues: [{ name: 'billing', vhost: '/' }],
      bindings: [
        { source: 'shop', vhost: '/', destination: 'billing', destination_type: 'queue', routing_key: 'order.*' },
      ],
    },
  },
  'RabbitMQ resources': {
    labels: /^metadata\.name /,
    value: resource('rabbitmq.com/v1beta1', 'Binding', {
      source: 'shop',
      destination: 'billing',
      destinationType: 'queue',
      routingKey: 'order.*',
    }),
  },
  'the options of nats-server in Helm values': {
    syntaxes: ['yaml'],
    value: {
      accounts: {
        A: {
          users: [
            { user: 'web', permissions: { publish: { allow: ['a.>'], deny: 'a.x' }, subscribe: ['b.>'] } },
            { user: 'mail', permissions: { subscribe: 'c.>', allow_responses: { max: 2, expires: '1m' } } },
          ],
          exports: [{ stream: 'd.>', accounts: ['B'] }],
          mappings: { 'e.x': 'f.x', 'e.y': [{ destination: 'g.x', weight: 40, cluster: 'east' }] },
        },
        B: { users: [{ user: 'shop' }], imports: [{ stream: { account: 'A', subject: 'd.>' }, prefix: 'from' }] },
      },
    },
  },
  'names of topics': {
    value: {
      mqtt: { sensor: [{ state_topic: 'home/door', description: 'the door' }], brokers: ['here'] },
      topics: ['a.b', { name: 'c.d', purpose: 'more' }],
      subjects: { paid: 'orders.paid', sent: { name: 'orders.sent' } },
    },
  },
  'a command in Compose': {
    syntaxes: ['yaml'],
    labels: /^services\.other|^services\.a |^services(?:\.a\.command)? ← "(?:zqx|Services)"/,
    value: {
      services: {
        other: { command: 'nats stream add B --subjects b.x' },
        a: { command: ['nats', 'stream', 'add', 'A', '--subjects', 'a.x', '--description', 'parcels'] },
      },
    },
  },
};

async function imported(sample: Sample, text: string) {
  const texts = sample.files?.(text) ?? { file: text };
  const files = Object.entries(texts).map(([path, own]) => ({ path, bytes: new TextEncoder().encode(own) }));
  const { imported: read } = await importFiles(files, 'file', null);
  return (
    read && { design: JSON.stringify(read.design), remarks: accountOf(read).filter(({ kind }) => kind !== 'taken') }
  );
}

/** Whether the import has silently dropped a mutation. A failed import is not silent, because it gives a reason. */
async function isSilent(sample: Sample, mutant: Mutant, before: readonly string[]): Promise<boolean> {
  const read = await imported(sample, mutant.text);
  if (read === null) return false;
  const { design, remarks } = read;
  if (/\[object |undefined/.test(design + JSON.stringify(remarks))) return true;
  if (mutant.texts.every((text) => design.includes(text))) return false;
  if (mutant.texts[0] === 'True' && /^(?:payload|schemas)$/m.test(mutant.keys.join('\n')) && design.includes(':true'))
    return false;
  if (mutant.sameAs !== undefined && design === (await imported(sample, mutant.sameAs))?.design) return false;
  const plain = (text: string): string => text.toLowerCase().replace('num_', '').replaceAll('_', '');
  const hasKey = (text: string): boolean =>
    mutant.keys.some(
      (key) => key.length > 1 && new RegExp(`\\b${plain(key).replaceAll(/\W/g, '.')}\\b`).test(plain(text)),
    );
  return !remarks.some(({ line, text }) => {
    const isIgnored = /left out these fields|beside them|took only/.test(text) && hasKey(text);
    const isNew = !before.includes(text);
    return (
      isIgnored ||
      (isNew &&
        (mutant.lines.includes(line ?? 0) ||
          hasKey(text) ||
          mutant.texts.some((one) => text.includes(one)) ||
          ABOUT_ITEM.test(text)))
    );
  });
}

/** Matches a remark that the whole item or file with the change is left out. */
const ABOUT_ITEM =
  /must be unique|took only the names|It has \d+ messages|cannot tell which|lacks the whole resource|more than once|looks like a patch|looks like a page|It has nothing|does not follow|Jetlab found no name of it/;

describe.each(Object.entries(SAMPLES))('%s', (_, sample) => {
  test.each(sample.syntaxes ?? (['yaml', 'json'] as const))(
    'in %s, each change is in the design, or is named',
    async (syntax) => {
      const original = await imported(
        sample,
        syntax === 'json' ? JSON.stringify(sample.value, null, 2) : stringify(sample.value),
      );
      const before = original?.remarks.map(({ text }) => text) ?? [];
      const silent: string[] = [];
      for (const mutant of pickCases([...mutantsOf(sample.value, syntax), ...twinsOf(sample.value, syntax)])) {
        const isLabel = sample.labels?.test(mutant.title) === true;
        if (!isLabel && (await isSilent(sample, mutant, before))) silent.push(mutant.title);
      }

      expect(original).not.toBeNull();
      expect(silent).toEqual([]);
    },
    60_000,
  );
});
