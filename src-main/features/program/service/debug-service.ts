import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { CallDetail } from '#broker/observe/call/model/call.ts';
import type { Debugged, DebugMode, RepeatedMessage } from '#broker/observe/program/model/debug.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { Recorder } from '#features/timeline/service/recorder.ts';
import { polled } from '#platform/rpc/polled.ts';
import { serve, type Caller, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { debug } from '../contract/runner.ts';
import { callError } from '../model/errors.ts';

const POLL_MS = 250;

interface Parts {
  lab: LabService;
  recorder: Recorder;
  /** The name of the experiment that runs; `null` if none does. */
  experiment: ValueSource<string | null>;
  /** The programs of the project, which may not have connected yet. */
  named(): string[];
}

/** Keeps the debug mode of programs, and delivers messages again. The links do the work. */
export class DebugService implements Disposable {
  readonly served: Served<typeof debug>;
  readonly #parts: Parts;
  /** With the id of its event on the timeline. */
  readonly #modes = new Map<string, { mode: DebugMode; event: number }>();
  readonly #stops: (() => void)[];
  #experiment: string | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
    // An error means that the broker host has ended.
    const tell = () => void this.#tellLinks().catch(() => undefined);
    this.#stops = [
      parts.lab.onRun(tell),
      parts.experiment.subscribe((name) => {
        if (name === this.#experiment) return;
        this.#experiment = name;
        tell();
      }),
    ];
    this.served = serve(debug, {
      'debug.list': () => polled(POLL_MS, () => this.#list().catch(() => [])),
      'debug.set': async ({ program, mode }, { actor }) => {
        if (mode !== null) await this.#requireKnown(program);
        this.#set(program, mode, actor);
        await this.#tellLinks();
        return this.#list();
      },
      'debug.deliverAgain': async ({ call }, caller) => ({ call: await this.#deliverAgain(call, caller) }),
    });
  }

  [Symbol.dispose](): void {
    for (const stop of this.#stops) stop();
    for (const program of this.#modes.keys()) this.#set(program, null, 'app');
  }

  #set(program: string, mode: DebugMode | null, actor: Actor): void {
    const { recorder } = this.#parts;
    const before = this.#modes.get(program);
    if (before?.mode === mode) return;
    if (before !== undefined) recorder.change(before.event, { open: false, endedAt: Date.now() });
    this.#modes.delete(program);
    if (mode === null) return;
    const { id } = recorder.add({
      lane: 'actions',
      kind: 'program.debug',
      open: true,
      actor,
      title: `Debugging ${program}`,
      text: `Jetlab keeps the deliveries of ${program} alive ${mode === 'while-silent' ? 'while it does not answer' : 'until it answers them'}.`,
      facts: { program, mode },
    });
    this.#modes.set(program, { mode, event: id });
  }

  async #tellLinks(): Promise<void> {
    const modes = this.#experiment === null ? [...this.#modes] : [];
    await this.#parts.lab.runOrNull?.host.programs.setDebugged(modes.map(([name, { mode }]) => [name, mode]));
  }

  async #list(): Promise<Debugged[]> {
    const run = this.#parts.lab.runOrNull;
    if (this.#modes.size === 0) return [];
    if (run !== null && this.#experiment === null) return run.host.programs.debugged();
    const obstacle = run === null ? 'The lab is stopped.' : 'An experiment runs.';
    return [...this.#modes].map(([program, { mode }]) => ({
      program,
      mode,
      silentSince: null,
      keptAlive: 0,
      obstacle,
    }));
  }

  /** @throws JetlabError `program-unknown` */
  async #requireKnown(name: string): Promise<void> {
    const known = [...new Set([...this.#parts.named(), ...(await this.#parts.lab.run.host.programs.names())])];
    if (!known.includes(name)) throw faultError('program-unknown', { name, known });
  }

  async #deliverAgain(id: number, { actor, gone }: Caller): Promise<number> {
    const { lab, recorder } = this.#parts;
    const detail = await (await lab.run.callLog()).detail(id);
    if (detail === null) throw callError('call-unknown', { id });
    const again = await lab.run.host.programs.deliverAgain(id, await this.#stored(detail), gone);
    const { program, target } = detail.call;
    recorder.add({
      lane: 'actions',
      kind: 'program.again',
      actor,
      title: `${target} again to ${program}`,
      text: `Jetlab delivered ${target} again, to ${program} alone.`,
      facts: { program },
    });
    return again;
  }

  /** The message of a delivery as its stream has it; `null` if that no longer has it. */
  async #stored({ call: { stream, sequence, subject, size } }: CallDetail): Promise<RepeatedMessage | null> {
    if (stream === null || sequence === null) return null;
    const { api } = this.#parts.lab.run.account;
    const answer = await api.getMessage(stream, { seq: sequence }, { request: 'a message', stream }).catch(() => null);
    const { subject: own, hdrs = '', data = '' } = answer?.message ?? {};
    // A stream of that name in another account, or a new one, has another message there.
    return own === subject && Buffer.byteLength(data, 'base64') === size ? { headers: hdrs, payload: data } : null;
  }
}
