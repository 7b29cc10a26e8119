import { randomBytes } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { pollUntil } from '#basics/node/wait/index.ts';
import { ServerProcess } from '#broker/cluster/server/server-process.ts';
import type { Design } from '../../model/document.ts';
import { designError } from '../../model/errors.ts';
import { passwordVariables, serverConf } from '../../model/export/server-conf.ts';
import { accountsOf } from '../../model/isolation/accounts.ts';

const START_MS = 15_000;
const OBSERVER = 'jetlab-observer';

/**
 * A single nats-server with the accounts, users and permissions of a design, on loopback and with its own folder. It is
 * independent of the lab and other servers, and exits with its parent process.
 */
export class PermissionServer implements AsyncDisposable {
  readonly #process: ServerProcess;
  readonly #dir: string;
  readonly #url: string;
  readonly #password: string;
  readonly #connections: NatsConnection[] = [];

  private constructor(process: ServerProcess, dir: string, url: string, password: string) {
    this.#process = process;
    this.#dir = dir;
    this.#url = url;
    this.#password = password;
  }

  /** @throws JetlabError `permissions-refused` if the server refuses the configuration */
  static async start(program: string, design: Design): Promise<PermissionServer> {
    const dir = await mkdtemp(join(tmpdir(), 'jetlab-permissions-'));
    const password = `p${randomBytes(12).toString('hex')}`;
    const file = join(dir, 'nats-server.conf');
    const observers = accountsOf(design).map(({ name }) => ({
      name: observerOf(name),
      ...(name === '' ? {} : { account: name }),
    }));
    await writeFile(file, configOf({ ...design, roles: [...design.roles, ...observers] }, dir, password), {
      mode: 0o600,
    });
    const ready = Promise.withResolvers<void>();
    const process = await ServerProcess.spawn({
      program,
      args: ['-c', file],
      cwd: dir,
      onLine: (_, raw) => {
        if (raw.includes('Server is ready')) ready.resolve();
      },
    });
    const timer = setTimeout(() => process.signal('kill'), START_MS);
    void process.exited.then(({ fatal, logTail }) => {
      const reason = fatal ?? logTail.at(-1) ?? 'it did not start';
      ready.reject(designError('permissions-refused', { reason }));
    });
    try {
      await ready.promise;
      return new PermissionServer(process, dir, await addressIn(dir), password);
    } catch (error) {
      await end(process, dir);
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Connects as a role of the design. */
  async connect(role: string): Promise<NatsConnection> {
    const user = { user: role, pass: this.#password };
    const connection = await connect({ servers: this.#url, ...user, reconnect: false, timeout: 5_000 });
    this.#connections.push(connection);
    return connection;
  }

  /** Connects to an account as a user who may do everything in it. */
  observe(account: string): Promise<NatsConnection> {
    return this.connect(observerOf(account));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.#connections.map((connection) => connection.close()));
    await end(this.#process, this.#dir);
  }
}

function observerOf(account: string): string {
  return account === '' ? OBSERVER : `${OBSERVER}-${account}`;
}

/**
 * Returns the server's configuration: the design's exported configuration, with every password variable set to
 * `password`.
 */
function configOf(design: Design, dir: string, password: string): string {
  return [
    'listen: "127.0.0.1:-1"',
    `ports_file_dir: ${JSON.stringify(dir)}`,
    `jetstream { store_dir: ${JSON.stringify(join(dir, 'store'))}, max_memory_store: 64MB, max_file_store: 64MB }`,
    // Debug logging keeps the server from outliving Jetlab. If Jetlab is killed, the server tries to log the closed
    // connections, fails to write, and exits.
    'debug: true',
    ...[...new Set(passwordVariables(design))].map((name) => `${name}: ${JSON.stringify(password)}`),
    serverConf(design),
  ].join('\n');
}

/** Reads the server's address from its ports file, which it writes a moment after it is ready. */
async function addressIn(dir: string): Promise<string> {
  const readPorts = async (): Promise<string> => {
    const name = (await readdir(dir)).find((entry) => entry.endsWith('.ports'));
    return name === undefined ? '' : readFile(join(dir, name), 'utf8');
  };
  // Poll until the JSON is complete, because the file may be half written.
  const isComplete = (text: string): boolean => text.trimEnd().endsWith('}');
  const text = await pollUntil(readPorts, isComplete, { timeoutMs: START_MS, everyMs: 10 });
  if (!isComplete(text)) throw designError('permissions-refused', { reason: 'it does not tell its port' });
  return (JSON.parse(text) as { nats: string[] }).nats[0] ?? '';
}

async function end(process: ServerProcess, dir: string): Promise<void> {
  process.signal('kill');
  await process.exited;
  await rm(dir, { recursive: true, force: true, maxRetries: 3 });
}
