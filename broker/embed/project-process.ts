import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { forkNode } from '#basics/node/forked/forked-process.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import { ClusterError } from './cluster-error.ts';
import type { FromSetUp, ProjectSettings, ToSetUp } from './project-protocol.ts';

const MAX_OUTPUT = 2_000;

/** A project whose settings have been read. */
export type OpenedProject = ProjectProcess & { settings: ProjectSettings };

/**
 * A child process that reads a project and sets it up in a test cluster. It ends when `close` is called or its parent
 * process ends.
 */
export class ProjectProcess {
  readonly #child: ChildProcess;
  readonly #closed: Promise<void>;
  readonly #notes = new Set<string>();
  #output = '';

  private constructor(child: ChildProcess) {
    this.#child = child;
    child.stderr?.on('data', (chunk: Buffer) => (this.#output = (this.#output + String(chunk)).slice(-MAX_OUTPUT)));
    this.#closed = new Promise((done) => child.once('exit', () => done()).on('error', () => done()));
  }

  /**
   * Starts the process, and reads the project's settings.
   *
   * @param nodes the number of nodes that the test asks for, in place of the project's
   * @throws ClusterError if the project has a mistake, or needs something that a test cluster lacks
   */
  static async open(entry: string, folder: string, nodes: number | undefined): Promise<OpenedProject> {
    if (!existsSync(entry)) throw new ClusterError('option-invalid', 'startCluster: this build has no projects.');
    // The flags of a test runner, such as a loader or a debugger port, must not reach the child.
    const child = forkNode(entry, [resolve(folder), String(nodes ?? '')], {
      detached: false,
      env: { NODE_OPTIONS: '' },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const project = new ProjectProcess(child);
    try {
      const answer = await project.#exchange(null);
      if (answer.is !== 'settings') throw new Error(`The set-up process began with ${answer.is}.`);
      project.#report(answer.settings.notes);
      return Object.assign(project, { settings: answer.settings });
    } catch (error) {
      await project.close();
      throw error;
    }
  }

  /**
   * Sentences on the parts of the project that the test cluster leaves out, and on the files that were read from
   * outside the project's folder.
   */
  get notes(): string[] {
    return [...this.#notes];
  }

  /**
   * Creates the project's streams, consumers, buckets and first messages in a cluster that has no streams.
   *
   * @param writeAccount gives the servers the design's mappings and roles
   * @throws ClusterError with each failure and its file
   */
  async setUp(address: string, writeAccount: (account: AccountExtras) => Promise<void>): Promise<void> {
    let answer = await this.#exchange({ is: 'set-up', address });
    while (answer.is === 'write-account') {
      const refusal = await writeAccount(answer.account).then(
        () => null,
        (error: Error) => error.message,
      );
      answer = await this.#exchange({ is: 'account-written', refusal });
    }
    if (answer.is === 'done') this.#report(answer.notes);
  }

  async close(): Promise<void> {
    this.#hold(true);
    if (this.#child.connected) this.#child.disconnect();
    await this.#closed;
  }

  /** Sends `message` to the child process, unless it is `null`, and waits for the child's next message. */
  async #exchange(message: ToSetUp | null): Promise<FromSetUp> {
    this.#hold(true);
    const next = new Promise<FromSetUp>((done) => this.#child.once('message', (own) => done(own as FromSetUp)));
    if (message !== null && this.#child.connected) this.#child.send(message);
    const answer = await Promise.race([next, this.#closed]);
    this.#hold(false);
    if (answer === undefined)
      throw new ClusterError(
        'set-up-stopped',
        `The process that sets up the project has ended. ${this.#output}`.trim(),
      );
    if (answer.is === 'failed') throw new ClusterError(answer.code, answer.message);
    return answer;
  }

  /**
   * Sets whether the child process keeps this process from exiting. An idle child must not, or a test that has not
   * closed its cluster would never exit.
   */
  #hold(isHeld: boolean): void {
    const { channel, stderr } = this.#child;
    const handles = [this.#child, channel, stderr] as ({ ref(): void; unref(): void } | null | undefined)[];
    for (const handle of handles) handle?.[isHeld ? 'ref' : 'unref']();
  }

  #report(notes: readonly string[]): void {
    for (const note of notes) {
      if (!this.#notes.has(note)) process.stderr.write(`jetlab: ${note}\n`);
      this.#notes.add(note);
    }
  }
}
