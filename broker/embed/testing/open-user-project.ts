import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { testServerProgram } from '../../testing/index.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** A user's project, simulated for tests: a folder in which the built Jetlab and a few packages are installed. */
export class UserProject implements AsyncDisposable {
  readonly dir: string;
  /**
   * The temporary folder for the programs that run in this project. The clusters that they start store their data in
   * it.
   */
  readonly temp: string;

  private constructor(dir: string) {
    this.dir = dir;
    this.temp = join(dir, 'temp');
  }

  static async open(): Promise<UserProject> {
    const project = new UserProject(await mkdtemp(join(tmpdir(), 'jetlab-user-')));
    const packages = join(project.dir, 'node_modules');
    await Promise.all([mkdir(packages), mkdir(project.temp)]);
    await symlink(ROOT, join(packages, 'jetlab'), 'junction');
    for (const name of ['@nats-io', '@types', 'typescript', 'vitest']) {
      await symlink(join(ROOT, 'node_modules', name), join(packages, name), 'junction');
    }
    await project.save('package.json', '{ "type": "module" }');
    return project;
  }

  save(name: string, text: string): Promise<void> {
    return writeFile(join(this.dir, name), text);
  }

  /** The environment for programs of this project, without the variables of the test runner. */
  get env(): NodeJS.ProcessEnv {
    const own = Object.entries(process.env).filter(([name]) => !/^(VITEST|NODE_ENV$|TEST$)/.test(name));
    const { temp: TMPDIR } = this;
    return {
      ...Object.fromEntries(own),
      JETLAB_NATS_SERVER: testServerProgram().path,
      TMPDIR,
      TEMP: TMPDIR,
      TMP: TMPDIR,
    };
  }

  /** Runs a program to its end. Returns its exit code and everything that it printed. */
  async run(
    program: string,
    args: readonly string[],
    options: { cwd?: string; env?: NodeJS.ProcessEnv } = {},
  ): Promise<{ code: number | string; output: string }> {
    const spawnOptions = { cwd: join(this.dir, options.cwd ?? '.'), env: { ...this.env, ...options.env } };
    const ended = promisify(execFile)(program, args, { ...spawnOptions, timeout: 300_000 });
    return ended.then(
      ({ stdout, stderr }) => ({ code: 0, output: stdout + stderr }),
      (error: { code: number | string; stdout: string; stderr: string }) => ({
        code: error.code,
        output: error.stdout + error.stderr,
      }),
    );
  }

  /** Type-checks these files with strict settings, and returns the compiler's errors; empty if there are none. */
  async typeErrors(files: readonly string[], options: object): Promise<string> {
    const compilerOptions = {
      target: 'es2023',
      strict: true,
      exactOptionalPropertyTypes: true,
      noUncheckedIndexedAccess: true,
      verbatimModuleSyntax: true,
      isolatedModules: true,
      noEmit: true,
      ...options,
    };
    await this.save('tsconfig.json', JSON.stringify({ compilerOptions, files }));
    return (await this.run(process.execPath, ['node_modules/typescript/bin/tsc', '--pretty', 'false'])).output;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return rm(this.dir, { recursive: true, force: true, maxRetries: 5 });
  }
}
