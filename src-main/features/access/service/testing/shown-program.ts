import { spawn } from 'node:child_process';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestCore } from '#core/testing/test-core.ts';
import { consumerCode, streamCode } from '#features/codegen/model/config/index.ts';
import { connectionHelp } from '#features/codegen/model/connection-snippets.ts';

const MODULES = fileURLToPath(new URL('../../../../../node_modules', import.meta.url));
const TIMEOUT_MS = 40_000;

export const PROGRAM_LANGUAGES = [
  { id: 'typescript', command: process.execPath, file: 'program.ts' },
  { id: 'python', command: 'python3', file: 'program.py' },
] as const;
type ProgramLanguage = (typeof PROGRAM_LANGUAGES)[number];

/**
 * Runs the sample program that Jetlab shows for a user. The program gets no other information about the lab.
 *
 * @returns the program's source code and its output
 */
export async function runShownProgram(lab: TestCore, user: string | null): Promise<{ code: string; output: string }> {
  const login = await lab.call('access.help', { user });
  const urls = [0, 1, 2].map((at) => `nats://127.0.0.1:${lab.firstPort + at}`);
  const code = connectionHelp(urls, login).snippets.find(({ language }) => language === 'TypeScript')?.code ?? '';
  return { code, output: await run(PROGRAM_LANGUAGES[0], code, login.password) };
}

/**
 * Runs the generated programs that the window shows beside the forms: one creates a stream, the other receives a
 * message of ORDERS. Returns their output.
 */
export async function runGeneratedPrograms(lab: TestCore, language: ProgramLanguage, stream: string): Promise<string> {
  const { password } = await lab.call('access.help', { user: null });
  const to = await lab.call('site.help', null);
  const config = { name: stream, subjects: [stream.toLowerCase()], num_replicas: 1 };
  const made = await run(language, streamCode(config, language.id, to).text, password);
  const worker = consumerCode('ORDERS', { durable_name: stream, ack_policy: 'explicit' }, language.id, to).text;
  return made + (await run(language, worker, password, 'orders.created'));
}

/**
 * Runs the code in a temporary folder in which it can import the installed packages. Returns its output.
 *
 * @param until a text to wait for. Once the program has printed it, the program is asked to stop
 */
async function run(language: ProgramLanguage, code: string, password: string | null, until?: string): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-logins-'));
  try {
    await symlink(MODULES, join(dir, 'node_modules'), 'junction');
    await writeFile(join(dir, 'package.json'), '{ "type": "module" }');
    await writeFile(join(dir, language.file), code);
    const env = { ...process.env, PYTHONUNBUFFERED: '1', NATS_PASSWORD: password ?? '' };
    return await new Promise<string>((resolve, reject) => {
      const program = spawn(language.command, [join(dir, language.file)], { env, timeout: TIMEOUT_MS });
      let printed = '';
      for (const output of [program.stdout, program.stderr]) {
        output.on('data', (text) => {
          printed += String(text);
          if (until !== undefined && printed.includes(until)) program.kill('SIGINT');
        });
      }
      program.once('error', reject).once('close', () => resolve(printed));
    });
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}
