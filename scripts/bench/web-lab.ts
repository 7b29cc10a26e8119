import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { findTestBlock, until } from '#broker/testing/index.ts';
import { connectControl, type ControlClient } from '#platform/control/connect-control.ts';
import { catchBrowser } from '../../src-main/web/testing/catch-browser.ts';
import { familyOf } from './processes.ts';

const WEB_ENTRY = join(import.meta.dirname, '../../out/main/web.js');

/** Runs the built web host as a user would start it, and connects to it as the command line does. */
export class WebLab implements AsyncDisposable {
  readonly process: ChildProcess;
  readonly url: string;
  readonly control: ControlClient;
  #snapshot: LabSnapshot | null = null;

  private constructor(child: ChildProcess, url: string, control: ControlClient) {
    this.process = child;
    this.url = url;
    this.control = control;
    control.watch('lab.snapshot', null, (value) => (this.#snapshot = value));
  }

  /**
   * Starts the built web host with a workspace, on free ports by default. Resolves when the cluster is ready.
   *
   * @param onAddress receives the URL that the host would open in a browser. On systems other than Linux it receives
   * the URL that the host prints
   */
  static async start(workspace: string, portBase?: number, onAddress?: (url: string) => void): Promise<WebLab> {
    const opens = onAddress !== undefined && process.platform === 'linux';
    const args = [WEB_ENTRY, '--workspace', workspace, ...(opens ? [] : ['--no-open'])];
    using opener = opens ? catchBrowser(onAddress) : null;
    const firstPort = portBase ?? (await findTestBlock(['n1', 'n2', 'n3'])).base;
    // Use the same compile cache as the launcher.
    const compiled = join(cacheDir(process.env), 'compiled');
    const env = { ...process.env, ...opener?.env, NODE_COMPILE_CACHE: compiled, JETLAB_FIRST_PORT: String(firstPort) };
    const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const url = await new Promise<string>((resolve, reject) => {
      child.once('exit', (code) => reject(new Error(`The web host ended with ${code} before it told its address`)));
      createInterface({ input: child.stdout }).on('line', (line) => {
        const found = /http:\/\/\S+/.exec(line);
        if (!found) return;
        if (!opens) onAddress?.(found[0]);
        resolve(found[0]);
      });
    });
    const lab = new WebLab(child, url, await connectControl(workspace, { as: 'cli', waitMs: 5_000 }));
    await until('the lab is ready', () => lab.snapshot.phase === 'ready', {
      withinMs: 40_000,
      lastSeen: () => lab.#snapshot?.boot.map((step) => `${step.id} ${step.state}`),
    });
    return lab;
  }

  /** The lab's latest state, from the topic `lab.snapshot`. */
  get snapshot(): LabSnapshot {
    if (this.#snapshot === null) throw new Error('No snapshot of the lab was received yet');
    return this.#snapshot;
  }

  get clientUrls(): string[] {
    return this.snapshot.nodes.map((node) => `nats://127.0.0.1:${node.ports.client}`);
  }

  /** The resident memory of the host process alone, without the servers and the load generator. */
  get hostBytes(): number {
    const { pid } = this.process;
    if (pid === undefined) return 0;
    return familyOf(pid).find((figures) => figures.pid === pid)?.residentBytes ?? 0;
  }

  async kill(): Promise<void> {
    this.control.close();
    if (this.process.exitCode === null && this.process.signalCode === null) {
      this.process.kill('SIGKILL');
      await once(this.process, 'exit');
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.control.close();
    if (this.process.exitCode !== null || this.process.signalCode !== null) return;
    this.process.kill('SIGTERM');
    await once(this.process, 'exit');
  }
}
