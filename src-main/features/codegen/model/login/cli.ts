import { posixWord, shellWord } from '#basics/text/shell-word.ts';
import type { Destination, LoginHelp } from './login-help.ts';

/**
 * Returns the options with which a `nats` command reaches these servers, whatever context the terminal has selected and
 * whatever NATS_URL is. That variable overrides the address of a context, so a context never stands alone.
 */
export function natsOptions({
  servers,
  login,
  context,
  domain,
  apiPrefix,
  inboxPrefix,
  tlsFirst,
}: Destination): string[] {
  const server = `--server ${shellWord(servers.join(','))}`;
  if (context !== undefined) return [`--context=${shellWord(context)}`, server];
  const named = { 'js-domain': domain, 'js-api-prefix': apiPrefix, 'inbox-prefix': inboxPrefix };
  return [
    // Without `--no-context`, the context selected in the terminal would add its login and its domain.
    '--no-context',
    server,
    ...cliLogin(login),
    ...Object.entries(named).flatMap(([name, value]) => (value ? `--${name}=${shellWord(value)}` : [])),
    ...(tlsFirst ? ['--tlsfirst'] : []),
  ];
}

/** Returns the `nats` CLI's options for this login. Every `nats` command accepts them, including `nats context`. */
export function cliLogin({ user, hasToken, creds, nkey, ca, cert, key }: LoginHelp): string[] {
  const files = { creds, nkey, tlsca: ca, tlscert: cert, tlskey: key };
  return [
    ...(user === null ? [] : [`--user ${posixWord(user)} --password "$NATS_PASSWORD"`]),
    ...(hasToken ? ['--user "$NATS_TOKEN"'] : []),
    ...Object.entries(files).flatMap(([name, file]) => (file === null ? [] : [`--${name} ${posixWord(file)}`])),
  ];
}

export function cliServers(servers: readonly string[]): string {
  const list = servers.join(',');
  return `--server ${/^[\w.:/,[\]-]*$/.test(list) ? `"${list}"` : posixWord(list)}`;
}
