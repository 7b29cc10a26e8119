import { spawn } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { identifyProcess } from '#broker/cluster/host/process-identity.ts';
import { until } from '#broker/testing/until.ts';
import { ProcessGroup } from './process-group.ts';

/** Each child prints its pid, and stays. */
const CHILD = `sh -c 'trap "" TERM; echo $$; exec sleep 600 >/dev/null 2>&1'`;
const DETACHED = `console.log(child_process.spawn("sleep", ["600"], { detached: true, stdio: "ignore", env: {} }).pid); process.exit()`;
const ESCAPES = [
  `setsid ${CHILD} &`,
  `nohup ${CHILD} &`,
  `(setsid ${CHILD} &) &`,
  `(env -i setsid ${CHILD} &) &`,
  `'${process.execPath}' -e '${DETACHED}';`,
];
const LINE = `${ESCAPES.join(' ')} sleep 600`;

async function pidsIn(printed: () => string): Promise<number[]> {
  await until('all children run', () => printed().split('\n').length > ESCAPES.length, { lastSeen: printed });
  return printed().trim().split('\n').map(Number);
}

const running = async (pids: number[]) => (await Promise.all(pids.map((pid) => identifyProcess(pid)))).filter(Boolean);

function start(words: string[]) {
  let printed = '';
  const group = new ProcessGroup({ words, env: process.env }, { output: (text) => void (printed += text) });
  return { group, printed: () => printed };
}

describe.runIf(process.platform === 'linux').concurrent('children that have left their group and their parent', () => {
  test('end at a stop, and those of another program stay', async () => {
    const [own, other] = [start(['sh', '-c', LINE]), start(['sh', '-c', LINE])];
    const [pids, others] = await Promise.all([pidsIn(own.printed), pidsIn(other.printed)]);

    await own.group.stop();

    expect(await running(pids)).toEqual([]);
    expect(await running(others)).toHaveLength(ESCAPES.length);
    await other.group.stop();
  });

  test('end when their host is killed', async () => {
    const code = `import { ProcessGroup } from ${JSON.stringify(new URL('./process-group.ts', import.meta.url))};
      new ProcessGroup({ words: [process.argv[1]], isShellLine: true, env: process.env }, { output: (text) => process.stdout.write(text) });`;
    const host = spawn(process.execPath, ['--input-type=module', '-e', code, LINE]);
    let printed = '';
    host.stdout.on('data', (text) => (printed += text));
    const pids = await pidsIn(() => printed);
    expect(await running(pids)).toHaveLength(ESCAPES.length);

    host.kill('SIGKILL');

    await until('no child is left', async () => (await running(pids)).length === 0);
  });
});

test.skipIf(process.platform === 'win32')('a program that does not exist is named', async () => {
  const { group } = start(['no-such-program']);

  expect(await until('its end', () => group.ended)).toBe('the error that there is no program no-such-program');
});
