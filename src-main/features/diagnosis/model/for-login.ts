import { ackSubjects } from '#basics/nats/reply-subjects.ts';
import { mayPublish, maySubscribe, type Permissions } from '#basics/subject/permission.ts';
import { OWN_READER } from '#features/stream/model/consumer.ts';
import type { Remedy, Verdict } from './finding.ts';
import { advice, wordsOf } from './format.ts';

/**
 * Maps each remedy command to the JetStream API requests that it cannot do without, the main one first. `{1}` and `{2}`
 * are its arguments. The requests that a diagnosis has already sent, such as `STREAM.INFO`, are left out.
 */
const REQUESTS: Readonly<Record<string, readonly string[]>> = {
  'stream add': ['STREAM.CREATE.{1}'],
  'stream edit': ['STREAM.UPDATE.{1}'],
  'stream purge': ['STREAM.PURGE.{1}', 'STREAM.SNAPSHOT.{1}'],
  'kv compact': ['STREAM.PURGE.KV_{1}', 'STREAM.MSG.GET.KV_{1}', `CONSUMER.CREATE.KV_{1}.${OWN_READER}reader`],
  'consumer add': ['CONSUMER.CREATE.{1}.{2}'],
  'consumer edit': ['CONSUMER.CREATE.{1}.{2}'],
  'consumer rm': ['CONSUMER.DELETE.{1}.{2}'],
  'consumer reset': ['CONSUMER.RESET.{1}.{2}'],
  'consumer pause': ['CONSUMER.PAUSE.{1}.{2}'],
  'consumer resume': ['CONSUMER.PAUSE.{1}.{2}'],
  'consumer unpin': ['CONSUMER.UNPIN.{1}.{2}'],
};

/** The permission that a command needs. */
interface Need {
  to: 'publish' | 'subscribe';
  subject: string;
}

/** Whether a verdict proposes a command that needs a permission beyond those of the diagnosis. */
export function needsPermission({ findings }: Verdict): boolean {
  return findings.some(({ ways }) => ways.some((remedy) => needsOf(remedy).length > 0));
}

/**
 * Adapts the remedies to the permissions of a login. If the login is not permitted to run a remedy's command, the
 * remedy becomes advice that names the missing permission.
 *
 * @param permissions `null` if the server did not report them
 */
export function forLogin(verdict: Verdict, permissions: Permissions | null): Verdict {
  const fitted = (remedy: Remedy): Remedy => {
    const need = needsOf(remedy).find(
      ({ to, subject }) =>
        permissions === null || !(to === 'publish' ? mayPublish : maySubscribe)(permissions, subject).allowed,
    );
    if (need === undefined) return remedy;
    const { to, subject } = need;
    if (permissions === null)
      return {
        ...remedy,
        text: `${remedy.text} (if this login may ${to} to ${subject}${wordsOf(remedy).includes('--keep-messages') ? ', and reset the consumer' : ''})`,
      };
    const what = remedy.command === null ? '. That' : ` (${wordsOf(remedy).join(' ')}). This command`;
    const text = `${remedy.text}${what} needs another login: this one may not ${to} to ${subject}`;
    return { text, command: null, nats: null };
  };
  return { ...verdict, findings: verdict.findings.map((finding) => ({ ...finding, ways: finding.ways.map(fitted) })) };
}

/** Whether a login may ack the messages of a consumer. */
export function mayAck(permissions: Permissions, { stream, consumer }: { stream: string; consumer: string }): boolean {
  // Newer servers can put a domain and an account hash before the stream's name.
  const subjects = ['', '_.hash.'].map((prefix) => `$JS.ACK.${prefix}${stream}.${consumer}.1.1.1.1.0`);
  return subjects.some((subject) => mayPublish(permissions, subject, true).allowed);
}

/**
 * Adds a fact and a remedy for a login that may not ack the messages of a consumer. It is no finding, because the
 * consumer's clients can have other logins.
 */
export function withDeniedAcks(verdict: Verdict, { stream, consumer }: { stream: string; consumer: string }): Verdict {
  const value = `may not publish to $JS.ACK.${stream}.${consumer}.>, so the server refuses the acks of a client with the same login`;
  const grant = advice(
    `If its clients use this login, first let it publish to ${ackSubjects(stream, consumer).join(' and ')}`,
  );
  const findings = verdict.findings.map((finding) =>
    finding.area === 'acks' ? { ...finding, ways: [grant, ...finding.ways] } : finding,
  );
  return { ...verdict, findings, facts: [{ label: 'This login', value }, ...verdict.facts] };
}

function needsOf(remedy: Remedy): Need[] {
  const [kind = '', verb = '', ...given] = wordsOf(remedy);
  const { id, on } = remedy.action ?? {};
  if (id === 'consumer.byHand' && on)
    return [{ to: 'publish', subject: `$JS.API.CONSUMER.MSG.NEXT.${on['stream']}.${on['consumer']}` }];
  if (kind === 'sub') return [{ to: 'subscribe', subject: verb }];
  if (kind === 'streams') return [{ to: 'publish', subject: '$JS.API.STREAM.LIST' }];
  if (kind === 'consumers') return [{ to: 'publish', subject: `$JS.API.CONSUMER.LIST.${verb}` }];
  const commands = [`${kind} ${verb}`, ...(given.includes('--keep-messages') ? ['consumer reset'] : [])];
  return commands
    .flatMap((command) => REQUESTS[command] ?? [])
    .map((request) => request.replaceAll(/\{(\d)\}/g, (_, at) => given[Number(at) - 1] ?? ''))
    .map((request) => ({ to: 'publish', subject: `$JS.API.${request}` }));
}
