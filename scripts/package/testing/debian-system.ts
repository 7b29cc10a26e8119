import { execFile } from 'node:child_process';
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

export const MINUTES = 15 * 60_000;
export const KILL_A_LEADER = 'jetlab up --detach && jetlab experiment run leader-kill && jetlab down';
export const LEFT_BEHIND = 'find / -xdev -iname "*jetlab*" ! -path "/home/*" ! -path "/root/*" ! -path "/tmp/*"';

/** A new, minimal Debian system in a folder. It has only apt, `mount` and `ip`. It needs root. */
export class DebianSystem {
  readonly root: string;

  private constructor(root: string) {
    this.root = root;
  }

  static async create(root: string, suite: string): Promise<DebianSystem> {
    await run('mmdebstrap', '--variant=apt', '--include=iproute2,mount', suite, root);
    return new DebianSystem(root);
  }

  /** Installs a .deb with the packages that it needs. This is the only step with a network. */
  async install(deb: string): Promise<void> {
    await copyFile(deb, join(this.root, 'tmp/app.deb'));
    await this.#inside([], 'apt-get update; apt-get install --yes --no-install-recommends /tmp/app.deb');
  }

  /**
   * Runs a shell script in the system, with loopback as its only network.
   *
   * @param display an X server of this machine that the script may use
   */
  run(script: string, display = ''): Promise<string> {
    return this.#inside(['--net'], `ip link set lo up; ${script}`, display);
  }

  /** Makes the folder the root of a mount namespace, because Chromium's sandbox does not start in a chroot. */
  #inside(namespaces: string[], script: string, display = ''): Promise<string> {
    const enter = `mount --bind "$0" "$0"; cd "$0"; mkdir -p old tmp/.X11-unix
      mount -t proc proc proc; mount --rbind /dev dev; mount --rbind /sys sys; mount -t tmpfs tmpfs dev/shm
      [ -z "$2" ] || mount --bind /tmp/.X11-unix tmp/.X11-unix
      pivot_root . old; umount -l old
      exec env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive DISPLAY="$2" sh -ec "$1"`;
    return run(
      'unshare',
      '--mount',
      '--pid',
      '--fork',
      '--kill-child',
      ...namespaces,
      'sh',
      '-ec',
      enter,
      this.root,
      script,
      display,
    );
  }
}

/** Runs a program and returns its standard output. If it fails, rejects with all its output. */
export async function run(program: string, ...args: string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args, { maxBuffer: 16e6 })).stdout;
  } catch (cause) {
    const { message, stdout = '' } = cause as Error & { stdout?: string };
    throw new Error(`${message}\n${stdout}`, { cause });
  }
}
