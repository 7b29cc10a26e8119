import { cliLogin, cliServers, natsOptions } from './login/cli.ts';
import { NO_LOGIN_HELP, type LoginHelp } from './login/login-help.ts';
import { cli } from './snippets/cli.ts';
import { csharp } from './snippets/csharp.ts';
import { go } from './snippets/go.ts';
import { java } from './snippets/java.ts';
import { python } from './snippets/python.ts';
import { rust } from './snippets/rust.ts';
import type { Snippet } from './snippets/snippet.ts';
import { typescript } from './snippets/typescript.ts';

/** Everything that an application needs to connect to the running lab. */
export interface ConnectionHelp {
  /** The client URLs, comma-separated, for `NATS_URL` and most clients. */
  urlList: string;
  /** Creates and selects a context of the `nats` CLI. Running it again replaces the context. */
  natsContextCommand: string;
  /** Sets `NATS_URL` in the current shell. */
  envLines: { posix: string; powershell: string };
  /** Complete small programs, in the order of the menu. */
  snippets: Snippet[];
}

export type { Snippet };

/**
 * Builds the URL list, commands and sample programs for connecting to the lab. `urls` are the client URLs of the nodes,
 * in the order of their names. Each program subscribes to `orders.>`, publishes one JetStream message to
 * `orders.created` if a stream ORDERS exists, prints the server's ack and the message, and exits.
 */
export function connectionHelp(urls: readonly string[], login: LoginHelp = NO_LOGIN_HELP): ConnectionHelp {
  const urlList = urls.join(',');
  const context = natsContextCommand(urls, login);
  return {
    urlList,
    natsContextCommand: context,
    envLines: {
      posix: variables(urlList, login)
        .map(([name, value]) => `export ${name}=${quoted(value, `'\\''`)}`)
        .join('\n'),
      powershell: variables(urlList, login)
        .map(([name, value]) => `$env:${name} = ${quoted(value, `''`)}`)
        .join('\n'),
    },
    snippets: [
      { language: 'TypeScript', fileName: 'orders.ts', code: typescript(urls, login) },
      { language: 'Go', fileName: 'main.go', code: go(urls, login) },
      { language: 'Python', fileName: 'orders.py', code: python(urls, login) },
      { language: 'Java', fileName: 'Orders.java', code: java(urls, login) },
      { language: 'C#', fileName: 'Program.cs', code: csharp(urls, login) },
      { language: 'Rust', fileName: 'main.rs', code: rust(urls, login) },
      { language: 'CLI', fileName: 'orders.sh', code: cli(natsOptions({ servers: [...urls], login }).join(' ')) },
    ],
  };
}

function natsContextCommand(urls: readonly string[], login: LoginHelp): string {
  const options = [cliServers(urls), '--description "Jetlab"', ...cliLogin(login), '--select'];
  // `add` keeps the fields of an existing context, such as the authority of a lab that had TLS.
  return `nats context rm jetlab --force; nats context add jetlab ${options.join(' ')}`;
}

function variables(urlList: string, { password }: LoginHelp): [string, string][] {
  return [['NATS_URL', urlList], ...(password === null ? [] : [['NATS_PASSWORD', password] as [string, string]])];
}

function quoted(text: string, quote: string): string {
  return `'${text.replaceAll("'", () => quote)}'`;
}
