import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cacheDir } from '#broker/cluster/provision/index.ts';

export const NOBODY = { uid: 65_534, gid: 65_534 };

interface User extends Disposable {
  /** The options of `spawn` that start a program as this user. */
  as: { uid?: number; gid?: number; env: NodeJS.ProcessEnv };
}

/**
 * The present user, unless that is root, for whom Chromium has no sandbox. Then it is `nobody`, with a new home that
 * has a copy of root's nats-server.
 *
 * @param folders that the user must be able to write
 */
export function ordinaryUser(env: NodeJS.ProcessEnv, folders: readonly string[] = []): User {
  if (process.getuid?.() !== 0) return { as: { env }, [Symbol.dispose]: () => undefined };
  const home = mkdtempSync(join(tmpdir(), 'jetlab-home-'));
  const own = Object.entries(env).filter(([name]) => !/^XDG_|^JETLAB_CACHE/.test(name));
  const theirs = { ...Object.fromEntries(own), HOME: home, USER: 'nobody', NODE_COMPILE_CACHE: join(home, 'compiled') };
  cpSync(join(cacheDir(env), 'nats-server'), join(home, '.cache/jetlab/nats-server'), { recursive: true });
  for (const folder of folders) mkdirSync(folder, { recursive: true });
  execFileSync('chown', ['-R', `${NOBODY.uid}:${NOBODY.gid}`, home, ...folders]);
  return { as: { ...NOBODY, env: theirs }, [Symbol.dispose]: () => rmSync(home, { recursive: true, force: true }) };
}
