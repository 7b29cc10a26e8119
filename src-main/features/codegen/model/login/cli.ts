import { posixWord } from '#domain/text/shell-word.ts';
import type { LoginHelp } from './login-help.ts';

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
