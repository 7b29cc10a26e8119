import { formatCountOf } from '#basics/text/count.ts';
import type { Cure, LossCause } from './balance.ts';
import { explainMissedCopy, type MissedOrigin } from './explain-missed-copy.ts';
import { isLimit, LIMITS, type PlanLine, type PlanStream } from './plan.ts';

interface Explained {
  text: string;
  cure: Cure | null;
}

/** An error with which a publish was answered. `text` has the server's own words and its code. */
export interface PublishError {
  /** Whether the stream has refused the message, rather than being unavailable. */
  isRefusal: boolean;
  text: string;
}

/** What Jetlab has observed about the losses of a line. */
export interface LossEvidence {
  /** The publish errors. `stream` is the stream that should have stored the message directly, not a copy of it. */
  errors: readonly (PublishError & { stream: string })[];
  /** The limits that the line's stream has reached; empty if that is unknown. */
  reachedLimits: readonly string[];
  /** The streams that the line's stream mirrors or sources, and from which it failed to copy some messages. */
  missedOrigins: readonly MissedOrigin[];
  streamOf(name: string): PlanStream | undefined;
}

interface LossContext extends LossEvidence {
  maxReplicas: number;
}

/**
 * Maps the text of a publish error to the stream settings that cause it. The server has one error code for a full
 * stream, so only the description tells which limit was reached.
 */
const REFUSING_FIELDS: readonly [description: RegExp, fields: readonly string[]][] = [
  [/maximum messages per subject exceeded/, ['max_msgs_per_subject', 'discard_new_per_subject']],
  [/maximum messages exceeded/, ['max_msgs']],
  [/maximum bytes exceeded/, ['max_bytes']],
  [/\(10054\)/, ['max_msg_size']],
];
/** The maximum history of a KV bucket: how many values it can keep per key. */
const MAX_HISTORY = 64;

/**
 * Says why messages of a line were lost, and which edit prevents it.
 *
 * @param stream the line's stream; `undefined` for core NATS, and after an edit has removed the stream
 */
export function explainLoss(
  cause: LossCause,
  line: PlanLine,
  stream: PlanStream | undefined,
  { maxReplicas, errors, reachedLimits, missedOrigins, streamOf }: LossContext,
): Explained {
  const { through, consumer, readers } = line;
  const reader = readers.join(', ') || 'a reader';
  const name = through.kind === 'core' ? '' : through.stream;
  const config = stream?.config ?? {};
  const changeStream = (label: string, fields: Record<string, string | number | null>): Cure | null =>
    stream ? { kind: 'change-stream', stream: name, label, fields } : null;
  const changeConsumer = (label: string, fields: Record<string, string | null>): Cure | null =>
    consumer && !consumer.isWatch
      ? { kind: 'change-consumer', stream: name, consumer: consumer.name, label, fields }
      : null;
  // For a bucket, do not suggest removing `max_msgs_per_subject`, because that is the bucket's history.
  const limits = LIMITS.filter((field) => stream?.kind === 'stream' || field !== 'max_msgs_per_subject');
  const removeLimits = (fields: readonly string[]): Cure | null => {
    const set = fields.filter((field) => isLimit(config[field]));
    return set.length === 0 ? null : changeStream(`Remove ${set.join(' and ')}`, nulls(set));
  };
  const keepForReader: Cure | null =
    through.kind === 'core'
      ? { kind: 'read-through-consumer', subject: line.subjects[0] ?? '', service: readers[0] ?? '' }
      : consumer?.config['ack_policy'] === 'explicit'
        ? null
        : changeConsumer('Ack each message', { ack_policy: 'explicit' });
  const replicate: Cure | null =
    stream && Number(config['num_replicas'] ?? 1) < 3 && maxReplicas >= 3
      ? { kind: 'change-stream', stream: name, label: 'Keep 3 replicas', fields: { num_replicas: 3 } }
      : null;
  switch (cause) {
    case 'not-subscribed':
      return {
        text: `Sent over core NATS while ${reader} was not subscribed, or held by it when it stopped. Core NATS keeps nothing.`,
        cure: keepForReader,
      };
    case 'disconnected':
      return {
        text: `A connection or a node failed while they were on their way to ${readers.join(', ') || name}, and nothing sends them again.`,
        cure: keepForReader,
      };
    case 'slow-reader':
      return {
        text: `${reader} was too slow. Its buffer was full, and its client dropped them.`,
        cure: keepForReader,
      };
    case 'handler-failed':
      return { text: `${reader} failed on them, and nothing delivers them again.`, cure: keepForReader };
    case 'no-ack': {
      const last = errors.findLast(({ isRefusal }) => !isRefusal);
      const why = last ? ` ${last.text}.` : '';
      return { text: `${name} does not have them: no ack came until the publisher gave up.${why}`, cure: replicate };
    }
    case 'unconfirmed':
      return {
        text: `No ack came, and ${name} does not have them. It is unknown whether it stored them, because it removed messages before Jetlab could read them.`,
        cure: removeLimits(limits),
      };
    case 'refused':
      return explainRefusals(
        errors.filter(({ isRefusal }) => isRefusal),
        streamOf,
      );
    case 'limit': {
      const causes = reachedLimits.length > 0 ? reachedLimits : limits.filter((field) => isLimit(config[field]));
      return {
        text: `${causes.join(' or ') || 'A limit'} removed them from ${name} before ${reader} got them.`,
        cure: removeLimits(causes),
      };
    }
    case 'replaced': {
      const history = Number(config['max_msgs_per_subject'] ?? 1);
      if (stream?.kind === 'object bucket') {
        return {
          text: `A newer version of the object replaced them before ${reader} saw them. An object store keeps only the last.`,
          cure: null,
        };
      }
      if (stream?.kind === 'KV bucket') {
        return {
          text: `Newer values of their keys replaced them before ${reader} saw them. This is how KV works: the bucket keeps ${formatCountOf(history, 'value')} of each key.`,
          cure:
            history < MAX_HISTORY
              ? changeStream(`Keep ${MAX_HISTORY} values of each key`, { max_msgs_per_subject: MAX_HISTORY })
              : null,
        };
      }
      return {
        text: `Newer messages of their subjects replaced them in ${name} before ${reader} got them (max_msgs_per_subject).`,
        cure: removeLimits(['max_msgs_per_subject']),
      };
    }
    case 'not-stored':
      return {
        text: `${name} takes only some values of the subject, and no stream takes theirs.`,
        cure: null,
      };
    case 'not-copied':
      return explainMissedCopy(name, missedOrigins, { maxReplicas, streamOf });
    case 'no-interest':
      return {
        text: `${name} has interest retention and no consumer for them, so it removed them at once.`,
        cure: changeStream('Keep messages by limits', { retention: 'limits' }),
      };
    case 'max-deliver': {
      const max = consumer?.config['max_deliver'];
      const after = isLimit(max) ? formatCountOf(max, 'delivery', 'deliveries') : 'its last delivery';
      return {
        text: `${reader} did not ack them, and the consumer gave up after ${after} (max_deliver).`,
        cure: isLimit(max) ? changeConsumer('Deliver until acked', nulls(['max_deliver', 'backoff'])) : null,
      };
    }
    case 'skipped':
      return {
        text: `The consumer had passed them before its filter took them, or it starts after them. ${name} still had them.`,
        cure: null,
      };
    case 'node-lost':
      return {
        text: `${name} lost them with a node, because no other replica and no disk had them.`,
        cure: replicate ?? (config['storage'] === 'memory' ? changeStream('Store on disk', { storage: 'file' }) : null),
      };
    case 'mapped-away':
      return {
        text: `A mapping dropped them, or gave them a subject that does not reach ${readers.join(', ') || name}.`,
        cure: null,
      };
    case 'line-removed':
      return {
        text:
          through.kind !== 'core' && stream === undefined
            ? `An edit removed or renamed ${name} while they were waiting. The server cannot rename a stream, so Play deleted it with its messages.`
            : 'An edit removed the line while they were waiting.',
        cure: null,
      };
  }
}

/**
 * Explains a loss by quoting the errors with which streams refused messages. The suggested edit (`cure`) removes the
 * limits that caused the errors, but only from the first refusing stream that still has such a limit.
 */
function explainRefusals(refusals: LossEvidence['errors'], streamOf: LossEvidence['streamOf']): Explained {
  const byStream = [...Map.groupBy(refusals, ({ stream }) => stream)].map(([stream, own]) => {
    const texts = own.map(({ text }) => text);
    const named = REFUSING_FIELDS.flatMap(([description, fields]) =>
      texts.some((text) => description.test(text)) ? [fields] : [],
    );
    const set = named.filter(([limit = '']) => isLimit(streamOf(stream)?.config[limit]));
    const limitsOf = (all: typeof named): string => all.map(([limit]) => limit).join(' and ');
    const cure: Cure | null =
      set.length === 0
        ? null
        : { kind: 'change-stream', stream, label: `Remove ${limitsOf(set)}`, fields: nulls(set.flat()) };
    const limit = named.length === 0 ? '' : ` That is its ${limitsOf(named)}.`;
    return { text: `${stream} refused them: ${texts.join('; ')}.${limit}`, cure };
  });
  return {
    text: byStream.map(({ text }) => text).join(' ') || 'The server refused them.',
    cure: byStream.find(({ cure }) => cure !== null)?.cure ?? null,
  };
}

function nulls(fields: readonly string[]): Record<string, null> {
  return Object.fromEntries(fields.map((field) => [field, null]));
}
