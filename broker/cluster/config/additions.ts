import { parseConf } from '#basics/nats/server-config/parse-conf.ts';
import { findHiddenHost } from './loopback.ts';

/**
 * The top-level fields of a server's configuration that the user's added lines must not set, because Jetlab controls
 * them. The server ignores the case of field names.
 */
const OWN = new Set([
  'server_name',
  'listen',
  'port',
  'net',
  'host',
  'client_advertise',
  'tls',
  'allow_non_tls',
  'http',
  'http_port',
  'http_base_path',
  'https',
  'https_port',
  'monitor_port',
  'pid_file',
  'pidfile',
  'ports_file_dir',
  'jetstream',
  'store_dir',
  'cluster',
  'log_file',
  'logfile',
  'lame_duck_duration',
  'lame_duck_grace_period',
  'accounts',
  'users',
  'authorization',
  'system_account',
  'no_auth_user',
  'operator',
  'resolver',
]);

/** A mistake in the lines that a user adds to the configuration of the servers. */
export interface AdditionProblem {
  /** The line number within the user's added lines, starting at 1; `null` if the server reports no line. */
  line: number | null;
  reason: string;
}

/**
 * Checks the lines that the user adds to the server configuration, and returns the first one that Jetlab refuses
 * although nats-server may accept it. Jetlab refuses two things: a field that it sets itself, and a listener whose host
 * it cannot determine.
 */
export function checkAdditions(text: string): AdditionProblem | null {
  const own = additionsFor(text, 'n1');
  const at = (offset: number, reason: string): AdditionProblem => ({
    line: own.slice(0, offset).split('\n').length,
    reason,
  });
  const file = parseConf(own);
  if ('offset' in file) return at(file.offset, file.text);
  const taken = file.entries.find(({ key }) => OWN.has(key.toLowerCase()));
  if (taken !== undefined) return at(taken.start, `Jetlab sets ${taken.key.toLowerCase()} itself`);
  const hidden = findHiddenHost(file);
  return hidden && at(hidden.offset, hidden.reason);
}

/**
 * Returns the user's configuration lines for one node. `{node}` is replaced with the node's number, so that each node
 * can have ports of its own.
 */
export function additionsFor(text: string, node: string): string {
  return text.replaceAll('{node}', node.slice(1));
}

/**
 * Parses the error that `nats-server -t` reports, and converts its line number to a line of the user's text.
 *
 * @param reported the output of `nats-server -t`
 * @param before how many lines of Jetlab's own configuration come before the user's text
 */
export function readCheck(reported: string, before: number): AdditionProblem {
  const line = /(?:\.conf:|[Ll]ine )(\d+)/.exec(reported)?.[1];
  const own = line === undefined ? null : Number(line) - before;
  const reason = reported
    .split('\n')
    .findLast((text) => text.trim() !== '')
    ?.replace(/^nats-server: /, '')
    .replace(/^.*?\.conf:\d+:\d+: /, '')
    .replace(/ \([^()]*\.conf:\d+:\d+\)$/, '')
    .trim();
  return { line: own !== null && own > 0 ? own : null, reason: reason ?? 'the server does not say why' };
}
