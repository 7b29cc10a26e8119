import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { median } from '../statistics.ts';

const JETLAB = join(import.meta.dirname, '../../../bin/jetlab.mjs');
export const EMPTY = 'an empty Node';

/** The commands that answer without a wait of their own, on a lab from `fillLab` with the design `plan.yaml`. */
const COMMANDS = `
  --version | --help | status | groups | config | access show | listeners show | limits show | state list
  streams | stream info S1 | consumers | consumers S1 | consumer info S1 c1 | undo
  messages S1 | messages S1 --search o-47" | messages --search o-47" | schedule list S1 | pub s2.new hello
  kv ls | kv ls settings | kv get settings key.7 | kv put settings theme dark | kv history settings key.7
  kv export settings | obj ls | obj ls files | obj verify files
  design lint plan.yaml | design advise plan.yaml | design diff plan.yaml | design role plan.yaml shop | design history
  fault list | experiment list | lesson list | lecture list | recording list | recovery list | connection list
  why | why publish s1.new | why message S1 7 | audit | events | changes | history S1 | logs | metrics | connect
  programs list | calls | calls --search o-47" | trace | trace S1 7 | judge shop`
  .trim()
  .split(/\s*[|\n]\s*/);

/** The exit codes of a command that has answered: 0, and those for findings. */
const ANSWERED = [0, 10];

/** The median milliseconds of each command, and of `EMPTY`, which runs between them. */
export async function timeCommands(workspace: string, rounds: number): Promise<Map<string, number>> {
  const times = new Map<string, number[]>();
  const note = (name: string, ms: number) => times.set(name, [...(times.get(name) ?? []), ms]);
  for (let round = 0; round <= rounds; round++) {
    // The first round fills the compile cache.
    if (round === 1) times.clear();
    for (const line of COMMANDS) {
      note(EMPTY, timeOf(['-e', '0'], workspace));
      note(line, timeOf([JETLAB, '--workspace', workspace, ...line.split(' ')], workspace));
    }
    note('mcp', await firstCallOf(workspace));
  }
  return new Map([...times].map(([name, all]) => [name, median(all)]));
}

/** Runs Node with these arguments, and returns the milliseconds until the process has exited. */
function timeOf(args: string[], cwd: string): number {
  const startedAt = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: 1e9 });
  if (!ANSWERED.includes(status ?? -1)) throw new Error(`${args.join(' ')} ended with ${status}: ${stderr}`);
  return performance.now() - startedAt;
}

/** Returns the milliseconds from the start of `jetlab mcp` to its response to a call of the tool `status`. */
async function firstCallOf(workspace: string): Promise<number> {
  const startedAt = performance.now();
  const child = spawn(process.execPath, [JETLAB, '--workspace', workspace, 'mcp'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const send = (message: object) => child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
  const params = { protocolVersion: '2025-11-25', capabilities: {}, clientInfo: { name: 'bench', version: '1' } };
  send({ id: 1, method: 'initialize', params });
  await lines.next();
  send({ method: 'notifications/initialized' });
  send({ id: 2, method: 'tools/call', params: { name: 'status', arguments: {} } });
  const answer = String((await lines.next()).value);
  const tookMs = performance.now() - startedAt;
  if (!answer.includes('"phase":"ready"')) throw new Error(`jetlab mcp answered: ${answer}`);
  child.stdin.end();
  await once(child, 'close');
  return tookMs;
}
