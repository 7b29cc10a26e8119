import { found, notChecked, ruledOut, type CheckResult } from '#basics/check/check-result.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { DoneInput } from '#broker/observe/verdict/model/verdict.ts';
import type { Feed } from './feed.ts';
import { Instance, type ProgramCommand } from './instance.ts';
import type { LabView } from './lab-view.ts';
import type { ProgramUnderTest } from './program-under-test.ts';

const TIMEOUT_MS = 60_000;
/** A check that fails is run again after these pauses, because a worker may ack a moment before its work is stored. */
const RETRY_AFTER_MS = [1_000, 2_000];
const QUESTION = 'Whether your check passes';

interface CheckContext {
  view: LabView;
  underTest: ProgramUnderTest;
  feed: Feed | null;
  startedAt: number;
}

/**
 * Runs the user's `--check` command after each situation. Its standard input lists the messages that the programs have
 * finished since the previous check.
 */
export class UserCheck {
  readonly #command: ProgramCommand;
  #checkedUntil: number | null = null;
  #lastFailure: string | null = null;

  constructor(command: ProgramCommand) {
    this.#command = command;
  }

  async run(situation: string, context: CheckContext): Promise<CheckResult> {
    const { view, underTest, startedAt } = context;
    const period = { from: this.#checkedUntil ?? startedAt, to: (this.#checkedUntil = Date.now()) };
    const inputs = await view.host.call('program.inputs', { programs: underTest.names, since: startedAt, ...period });
    const lines = (await withPayloads(inputs, context)).map((input) => `${JSON.stringify(input)}\n`).join('');
    let run = await this.#runOnce(situation, lines, context);
    for (const ms of RETRY_AFTER_MS) {
      if (run.exitCode !== 1) break;
      await view.pause(ms);
      run = await this.#runOnce(situation, lines, context);
    }
    const before = this.#lastFailure;
    this.#lastFailure = run.exitCode === 1 ? run.endWords : null;
    if (run.exitCode === 0) return ruledOut('Your check passed.', { inputs: inputs.length });
    if (run.ended === null) return notChecked(QUESTION, `it did not end within ${formatLength(TIMEOUT_MS)}`);
    const ended = run.endWords.replace(/\.$/, '');
    if (run.exitCode !== 1) return notChecked(QUESTION, `it must end with 0 or 1. ${ended}`);
    if (situation === 'steady') return notChecked(QUESTION, `it fails when nothing goes wrong. ${ended}`);
    if (run.endWords === before && / It printed: /.test(before))
      return notChecked(QUESTION, 'it reports the same as after the situation before');
    return found(run.endWords, { inputs: inputs.length });
  }

  async #runOnce(situation: string, lines: string, { view }: CheckContext): Promise<Instance> {
    const run = new Instance(this.#command, { NATS_URL: view.directUrl, JETLAB_SITUATION: situation }, lines);
    try {
      await view.until(() => run.ended !== null, TIMEOUT_MS);
    } finally {
      run.kill();
    }
    return run;
  }
}

/**
 * Adds the payload of each input as text. The payload is `null` if the message is no longer in its stream, unless
 * Jetlab sent it and so still has a copy.
 */
async function withPayloads(inputs: readonly DoneInput[], { view, feed }: CheckContext) {
  const payloads = new Map(feed?.payloads);
  for (const [stream, own] of Map.groupBy(inputs, (input) => input.stream)) {
    let readUntil = 0;
    for (const { sequence: seq } of own.toSorted((a, b) => a.sequence - b.sequence)) {
      if (seq <= readUntil || payloads.has(`${stream} ${seq}`)) continue;
      const { messages } = await view.host.call('message.read', { stream, seq, filter: null, limit: 500 });
      for (const message of messages) payloads.set(`${stream} ${message.seq}`, message.payload);
      readUntil = messages.at(-1)?.seq ?? Infinity;
    }
  }
  return inputs.map((input) => {
    const base64 = payloads.get(`${input.stream} ${input.sequence}`);
    return { ...input, payload: base64 === undefined ? null : Buffer.from(base64, 'base64').toString() };
  });
}
