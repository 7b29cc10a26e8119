import { ProcessGroup } from '#basics/node/process/index.ts';
import type { ProgramSpec, StartedProcess } from '../../model/runner.ts';
import { tellingLines } from '../../model/telling-lines.ts';
import type { Output } from './output.ts';

const LAST_LINES = 8;
/** The last output of a process can arrive after the news of its end. */
const LAST_OUTPUT_MS = 50;

interface Started {
  group: ProcessGroup;
  ended: StartedProcess['ended'];
}

/** The processes of one program. */
export class StartedProgram {
  /** What the processes were started from. */
  spec: ProgramSpec;
  login = '';
  readonly #output: Output;
  readonly #onChange: () => void;
  /** By the number of the instance, from 1. */
  readonly #started = new Map<number, Started>();

  constructor(spec: ProgramSpec, output: Output, onChange: () => void) {
    this.spec = spec;
    this.#output = output;
    this.#onChange = onChange;
  }

  get processes(): StartedProcess[] {
    return [...this.#started].map(([instance, { group, ended }]) => ({
      instance,
      pid: group.pid ?? null,
      startedAt: group.startedAt,
      ended,
    }));
  }

  get running(): number {
    return this.processes.filter(({ ended }) => ended === null).length;
  }

  /** Starts processes until so many run. Returns whether it has started one. */
  fill(count: number, env: Record<string, string>): boolean {
    const isShort = this.running < count;
    for (let instance = 1; this.running < count; instance += 1)
      if (this.#started.get(instance)?.ended !== null) this.#start(instance, env);
    return isShort;
  }

  async stop(): Promise<void> {
    const running = [...this.#started].filter(([, { ended }]) => ended === null);
    await Promise.all(running.map(([, { group }]) => group.stop()));
    for (const [instance] of running) this.#output.add(this.spec.name, instance, 'jetlab', 'Stopped.');
    this.#started.clear();
    this.#onChange();
  }

  #start(instance: number, env: Record<string, string>): void {
    const { name, command, words, cwd } = this.spec;
    const output = this.#output;
    const writer = output.writerOf(name, instance);
    const ended = (): void => {
      // What it has left running ends with it.
      group.kill();
      writer.end();
      if (this.#started.get(instance) !== started) return;
      const lastLines = output
        .read({ programs: [name], during: [group.startedAt, Infinity], limit: 1_000 })
        .filter((line) => line.instance === instance && line.from !== 'jetlab' && line.text.trim() !== '')
        .map(({ text }) => text);
      started.ended = {
        at: Date.now(),
        how: group.ended ?? '',
        code: group.exitCode,
        lastLines: tellingLines(lastLines, LAST_LINES),
      };
      output.add(name, instance, 'jetlab', `Ended with ${group.ended}.`);
      this.#onChange();
    };
    output.add(name, instance, 'jetlab', `Started: ${command}`);
    const group = new ProcessGroup(
      {
        words: words ?? [command],
        isShellLine: words === null,
        cwd,
        env: { ...env, JETLAB_INSTANCE: String(instance) },
      },
      { output: writer.write, end: () => void setTimeout(ended, LAST_OUTPUT_MS) },
    );
    const started: Started = { group, ended: null };
    this.#started.set(instance, started);
    this.#onChange();
  }
}
