import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** A program that runs commands with one client library. */
export interface Driver {
  client: string;
  /** Whether the library, and a compiler for it, are on this machine. */
  isHere: boolean;
  /** Builds a program of the folder `drivers` in `dir`, and returns how to run it. */
  build(
    dir: string,
    source?: 'driver' | 'worker',
  ): { program: string; args(name: string, servers: string): string[]; env?: NodeJS.ProcessEnv };
}

/** The folder that `.ci/tools` has filled, or else the root of a system with Debian's packages. */
const ROOT = process.env['JETLAB_TEST_TOOLS'] ?? '/';
const SOURCES = join(import.meta.dirname, 'drivers');
const OLD_CLIENT = join(ROOT, 'nats-2/package.json');
const GO_PATH = join(ROOT, 'usr/share/gocode');
const LIBRARIES = join(ROOT, `usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu`);

const runs = (program: string, ...args: string[]) => spawnSync(program, args).status === 0;
const inNode = (source = 'driver', ...more: string[]): ReturnType<Driver['build']> => ({
  program: process.execPath,
  args: (name, servers) => [join(SOURCES, `${source}.mjs`), name, servers, ...more],
});

export const PRESENT_CLIENT: Driver = { client: 'JavaScript 3', isHere: true, build: (_, source) => inNode(source) };

export const OTHER_CLIENTS: readonly Driver[] = [
  { client: 'JavaScript 2', isHere: existsSync(OLD_CLIENT), build: (_, source) => inNode(source, OLD_CLIENT) },
  {
    client: 'Go',
    isHere: existsSync(join(GO_PATH, 'src/github.com/nats-io/nats.go')) && runs('go', 'version'),
    build(dir, source = 'driver') {
      const env = { ...process.env, GO111MODULE: 'off', GOPATH: GO_PATH };
      execFileSync('go', ['build', '-o', join(dir, 'go'), join(SOURCES, `${source}.go`)], { env });
      return { program: join(dir, 'go'), args: (...given) => given };
    },
  },
  {
    client: 'C',
    isHere: existsSync(join(ROOT, 'usr/include/nats/nats.h')) && runs('cc', '--version'),
    build(dir, source = 'driver') {
      const paths = ['-idirafter', join(ROOT, 'usr/include'), `-L${LIBRARIES}`, `-Wl,-rpath-link,${LIBRARIES}`];
      execFileSync('cc', ['-std=gnu23', join(SOURCES, `${source}.c`), '-o', join(dir, 'c'), ...paths, '-lnats']);
      return {
        program: join(dir, 'c'),
        args: (...given) => given,
        env: { ...process.env, LD_LIBRARY_PATH: LIBRARIES },
      };
    },
  },
];
