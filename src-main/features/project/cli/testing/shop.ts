import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { testServerProgram } from '#broker/testing/index.ts';

const ROOT = join(import.meta.dirname, '../../../../..');
export const EXAMPLE = join(ROOT, 'docs/examples/shop');
export const ENTRY = join(ROOT, 'out/main/cli.js');

interface Answer {
  code: number | null;
  out: string;
  err: string;
}

/**
 * Clones the example project "shop" into an empty folder with no earlier Jetlab data, as a new user would get it.
 * Disposing the result stops all labs that were started there.
 */
export async function cloneShop() {
  const home = await mkdtemp(join(tmpdir(), 'jetlab project-'));
  const [origin, shop] = [join(home, 'origin'), join(home, 'shop')];
  await cp(EXAMPLE, origin, { recursive: true });
  // The tests start the programs that they need. These would lack their packages here.
  const file = join(origin, 'jetlab.yaml');
  await writeFile(file, (await readFile(file, 'utf8')).replace(/^programs:\n(?: .*\n)*/m, ''));
  const commit = ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', 'commit', '--message', 'Shop'];
  for (const args of [['init'], ['add', '.'], commit, ['clone', '.', shop]])
    execFileSync('git', args, { cwd: origin, env: { PATH: process.env['PATH'], HOME: home }, stdio: 'ignore' });
  const base = await findFirstPortForListeners();
  const { JETLAB_WORKSPACE: _, ...usual } = process.env;
  const env = {
    ...usual,
    HOME: home,
    XDG_CONFIG_HOME: join(home, 'config'),
    XDG_DATA_HOME: join(home, 'data'),
    LOCALAPPDATA: join(home, 'data'),
    JETLAB_CACHE: join(home, 'cache'),
    JETLAB_FIRST_PORT: String(base),
    JETLAB_NATS_SERVER: testServerProgram().path,
  };
  const children: ChildProcess[] = [];

  /** Runs Node with these arguments. */
  const start = (args: string[], extra: NodeJS.ProcessEnv = {}, cwd = shop, node = process.execPath) => {
    const child = spawn(node, args, { cwd, env: { ...env, ...extra }, stdio: ['ignore', 'pipe', 'pipe'] });
    children.push(child);
    const reported = { out: '', err: '' };
    child.stdout.on('data', (chunk: Buffer) => (reported.out += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (reported.err += chunk.toString()));
    const ended = new Promise<Answer>((resolve) => child.once('close', (code) => resolve({ code, ...reported })));
    return { child, output: reported, ended };
  };
  const jetlabIn =
    (cwd: string) =>
    (...args: string[]): Promise<Answer> =>
      start([ENTRY, ...args], {}, cwd).ended;

  const end = async (): Promise<void> => {
    for (const child of children) child.kill();
    const runFiles = (await readdir(home, { recursive: true })).filter((path) => path.endsWith('run.json'));
    for (const path of runFiles) await jetlabIn(home)('down', '--workspace', join(home, path, '..'));
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  };
  return { home, shop, env, start, jetlabIn, jetlab: jetlabIn(shop), [Symbol.asyncDispose]: end };
}
