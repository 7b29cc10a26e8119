import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { LINE_VARIABLE, SET_UP } from '../model/shell-scripts.ts';

/** A valid stream name that a shell would execute as commands if the completion inserted it without quotes. */
const ODD = "X$(id)`id`;'&";

let lab: CliLab;

beforeAll(async () => {
  lab = await CliLab.up();
  await lab.json('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  await lab.json('stream', 'add', ODD, '--subjects', 'odd.>');
  await lab.json('consumer', 'add', 'ORDERS', 'billing');
  await lab.json('consumer', 'add', ODD, 'other');
  await lab.json('kv', 'add', 'settings');
  await lab.json('obj', 'add', 'releases');
  writeFileSync(join(lab.workspace, 'my-stream.json'), '');
});

afterAll(() => lab[Symbol.asyncDispose]());

test.each([
  ['strea', ['streams', 'stream']],
  ['--json stream in', ['info']],
  ['help kv hi', ['history']],
  ['load ORDERS --ra', ['--rate']],
  ['open --', ['--web', '--port', '--workspace', '--no-open']],
  ['stream info ', ['KV_settings', 'OBJ_releases', 'ORDERS', ODD]],
  ['stream info "OR', ['ORDERS']],
  ['stream add ', []],
  ['consumer info ORDERS ', ['billing']],
  ['kv get ', ['settings']],
  ['obj ls ', ['releases']],
  ['kill n', ['n1', 'n2', 'n3']],
  ['stepdown ORDERS --prefer ', ['n1', 'n2', 'n3']],
  ['why ORDERS', ['ORDERS', 'ORDERS/billing']],
  ['production deploy --for h', ['helm']],
  ['production deploy --for=h', ['--for=helm']],
  ['--workspace no-lab-here stream info ', []],
  ['--context unknown stream info ', []],
])('completes jetlab %j', async (typed, expected) => {
  const answer = await lab.shell(`cd '${lab.workspace}'; ${LINE_VARIABLE}='jetlab ${typed}' jetlab completion bash`);

  expect(answer).toMatchObject({ code: 0, err: '' });
  expect(answer.out.split('\n').filter(Boolean).toSorted()).toEqual(expected.toSorted());
});

test.each([
  ['stream info orders', 'ORDERS'],
  ['consumer info ORDERS biling', 'billing'],
  ['kv get setings key', 'settings'],
  ['obj ls release', 'releases'],
  ['kill leader:ORDRS', 'leader:ORDERS'],
  ['stream info PAYMENTS', undefined],
])('jetlab %s suggests the name %s', async (typed, name) => {
  const { code, err } = await lab.shell(`cd '${lab.workspace}'; jetlab ${typed}`);

  expect(code).toBe(1);
  expect(/Did you mean ([\w:]+)/.exec(err)?.[1]).toBe(name);
});

const TYPED = [
  ['a consumer', 'consumer info ORDERS b', 'billing'],
  ['a name with characters of the shell', 'stream info X', ODD],
  ['a word with a colon', 'kill leader:OR', 'leader:ORDERS'],
  ['a file', 'stream apply my-s', 'my-stream.json'],
] as const;

describe.each([
  ['bash', 'bash --norc -i'],
  ['zsh', 'zsh -f -i'],
  ['fish', 'fish --no-config -i'],
] as const)('in a terminal with %s', (shell, command) => {
  test.skipIf(!canRun(shell) || process.platform !== 'linux').each(TYPED)(
    'Tab completes %s',
    async (_, typed, word) => {
      const result = join(lab.workspace, 'completed');
      rmSync(result, { force: true });
      // npm sets EDITOR to vi, and zsh would then use the vi key bindings.
      const variables = `HOME='${lab.workspace}' TERM=dumb EDITOR= VISUAL=`;
      const terminal = lab.startInShell(
        `cd '${lab.workspace}'; ${variables} script -qec '${command}' /dev/null`,
        'pipe',
      );
      const type = (keys: string) => terminal.child.stdin?.write(keys);

      type(`${SET_UP[shell].line}; printf '%s\\n' is-"ready"\n`);
      await terminal.waitForOutput('is-ready');
      // Press Tab to complete the line. Then use Ctrl+A and Ctrl+E to wrap it in a `printf` that writes its words to a
      // file.
      type(`jetlab ${typed}\t\u0001printf '%s\\n' \u0005 > completed; exit\n`);
      await until('the completed line', () => existsSync(result), { lastSeen: () => terminal.out });
      await terminal.ended();

      expect(readFileSync(result, 'utf8').trimEnd().split('\n').at(-1)).toBe(word);
    },
  );
});

test.skipIf(!canRun('pwsh')).each(TYPED)('PowerShell completes %s', async (_, typed, word) => {
  const script = join(lab.workspace, 'complete.ps1');
  const completed = `(TabExpansion2 'jetlab ${typed}').CompletionMatches[0].CompletionText`;
  writeFileSync(script, `${SET_UP.powershell.line}\nInvoke-Expression "Write-Output $(${completed})"`);

  const { out } = await lab.shell(`cd '${lab.workspace}'; POWERSHELL_TELEMETRY_OPTOUT=1 pwsh -NoProfile complete.ps1`);

  expect(out.trim().replace(/^\.\//, '')).toBe(word);
});

function canRun(program: string): boolean {
  return spawnSync(program, ['--version']).status === 0;
}
