import { mayPublish, maySubscribe, type Permissions } from '#domain/subject/permission.ts';
import { commandOn } from '#features/codegen/model/shown-command.ts';
import type { Remedy, Verdict } from './finding.ts';

/** Maps each remedy command that changes something to the JetStream API request that it sends. */
const REQUESTS: Readonly<Record<string, string>> = {
  'stream add': 'STREAM.CREATE',
  'stream edit': 'STREAM.UPDATE',
  'stream purge': 'STREAM.PURGE',
  'kv compact': 'STREAM.PURGE',
  'consumer add': 'CONSUMER.CREATE',
  'consumer edit': 'CONSUMER.CREATE',
  'consumer rm': 'CONSUMER.DELETE',
  'consumer reset': 'CONSUMER.RESET',
  'consumer resume': 'CONSUMER.PAUSE',
  'consumer unpin': 'CONSUMER.UNPIN',
};

/** The permission that a command needs. */
interface Need {
  to: 'publish' | 'subscribe';
  subject: string;
}

/** Whether a verdict proposes a command that subscribes, or that changes a stream or a consumer. */
export function needsPermission({ findings }: Verdict): boolean {
  return findings.some(({ ways }) => ways.some((remedy) => needOf(remedy) !== null));
}

/**
 * Adapts the remedies to the permissions of a login. If the login is not permitted to run a remedy's command, the
 * remedy becomes advice that names the missing permission.
 *
 * @param permissions `null` if the server did not report them
 */
export function forLogin(verdict: Verdict, permissions: Permissions | null): Verdict {
  const fitted = (remedy: Remedy): Remedy => {
    const need = needOf(remedy);
    if (need === null) return remedy;
    const { to, subject } = need;
    if (permissions === null) return { ...remedy, text: `${remedy.text} (if this login may ${to} to ${subject})` };
    const decide = to === 'publish' ? mayPublish : maySubscribe;
    if (decide(permissions, subject).allowed) return remedy;
    const text = `${remedy.text} (${wordsOf(remedy).join(' ')}). That needs another login: this one may not ${to} to ${subject}`;
    return { text, command: null, nats: null };
  };
  return { ...verdict, findings: verdict.findings.map((finding) => ({ ...finding, ways: finding.ways.map(fitted) })) };
}

/** The words of a remedy's command, after `jetlab`. */
export function wordsOf({ command }: Remedy): string[] {
  const text = (command && commandOn({ context: null, workspace: null }, command)) ?? '';
  return text.replaceAll("'", '').split(' ').slice(1);
}

function needOf(remedy: Remedy): Need | null {
  const [kind = '', verb = '', first, second] = wordsOf(remedy);
  if (kind === 'sub') return { to: 'subscribe', subject: verb };
  const request = REQUESTS[`${kind} ${verb}`];
  const asset = { stream: first, kv: `KV_${first}`, consumer: `${first}.${second}` }[kind];
  return request === undefined ? null : { to: 'publish', subject: `$JS.API.${request}.${asset}` };
}
