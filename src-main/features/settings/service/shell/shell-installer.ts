import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { commandError } from '#basics/errors/command-errors.ts';
import { fileError } from '#basics/text/file-errors.ts';
import type { ShellCommand } from '../../model/shell-command.ts';
import { commandScripts, MARK } from './command-scripts.ts';
import { Profiles } from './profiles.ts';

/** A larger file is a program, and not one of Jetlab's scripts. */
const MAX_SCRIPT_BYTES = 16_384;

/** Makes `jetlab` a command of the user's shell, without root, and takes that back. */
export class ShellInstaller {
  readonly #scripts: Record<string, string>;
  readonly #path: string[];
  readonly #folder: string;
  readonly #names: [string, ...string[]];
  readonly #profiles: Profiles | null;

  /** @param root the folder of this copy of Jetlab */
  constructor(root: string, env: NodeJS.ProcessEnv = process.env, platform = process.platform) {
    this.#scripts = commandScripts(resolve(root), platform);
    // npm puts its own folders on the PATH only while it runs a command.
    this.#path = (env['PATH'] ?? '')
      .split(delimiter)
      .filter((folder) => isAbsolute(folder) && !folder.includes('node_modules'))
      .map((folder) => resolve(folder));
    if (platform === 'win32') {
      this.#folder = join(env['LOCALAPPDATA'] || join(homedir(), 'AppData', 'Local'), 'Microsoft', 'WindowsApps');
      this.#names = ['jetlab.cmd', 'jetlab.ps1', 'jetlab.exe'];
      this.#profiles = null;
      return;
    }
    const home = env['HOME'] || homedir();
    const usual = join(home, '.local', 'bin');
    const shared = ['/opt/homebrew/bin', '/usr/local/bin'].filter(isWritable);
    this.#folder = [usual, join(home, 'bin'), ...shared].find((folder) => this.#path.includes(folder)) ?? usual;
    this.#names = ['jetlab'];
    this.#profiles = new Profiles(home, env);
  }

  /** Finds the `jetlab` that the shell would run. */
  read(): ShellCommand {
    const [found] = this.#commands();
    const file = found ?? join(this.#folder, this.#names[0]);
    const isOnPath = this.#path.includes(dirname(file));
    if (found === undefined)
      return { state: 'missing', file, isOnPath, profiles: isOnPath ? [] : (this.#profiles?.own ?? []) };
    const script = ownScriptIn(file);
    const state = script === null ? 'foreign' : script === this.#scripts[basename(file)] ? 'installed' : 'other-copy';
    return { state, file, isOnPath, profiles: this.#profiles?.marked ?? [] };
  }

  /**
   * Installs the command, or points it at this copy.
   *
   * @throws JetlabError `not-allowed`, `file-unwritable`
   */
  install(): ShellCommand {
    const { state, file, isOnPath } = this.read();
    if (state === 'foreign')
      throw commandError('not-allowed', {
        reason: `${file} exists, and Jetlab has not written it`,
        wayOut: 'Use that command, or remove it first.',
      });
    if (Object.keys(this.#scripts).length === 0)
      throw commandError('not-allowed', {
        reason: 'this package has only the window',
        wayOut: 'The .deb, the .rpm and the Setup program install the command themselves.',
      });
    writing(() => {
      if (!isOnPath) this.#profiles?.addLine();
      mkdirSync(dirname(file), { recursive: true });
      for (const [name, script] of Object.entries(this.#scripts)) {
        // Removes a dangling link first, which the write would follow.
        rmSync(join(dirname(file), name), { force: true });
        writeFileSync(join(dirname(file), name), script, { mode: 0o755 });
      }
    });
    return this.read();
  }

  /**
   * Removes what `install` has written, for any copy of Jetlab.
   *
   * @returns the scripts that it has deleted, and the start-up files that had a line
   * @throws JetlabError `file-unwritable`
   */
  uninstall(): { files: string[]; profiles: string[] } {
    const files = this.#commands().filter((file) => ownScriptIn(file) !== null);
    const profiles = this.#profiles?.marked ?? [];
    writing(() => {
      for (const file of files) rmSync(file, { force: true });
      this.#profiles?.removeLine();
    });
    return { files, profiles };
  }

  #commands(): string[] {
    return [...new Set([...this.#path, this.#folder])]
      .flatMap((folder) => this.#names.map((name) => join(folder, name)))
      .filter((file) => existsSync(file));
  }
}

/** The text of a script that Jetlab has written; `null` for any other file. */
function ownScriptIn(file: string): string | null {
  try {
    const text = statSync(file).size <= MAX_SCRIPT_BYTES ? readFileSync(file, 'utf8') : '';
    return text.includes(MARK) ? text : null;
  } catch {
    return null;
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function writing(write: () => void): void {
  try {
    write();
  } catch (error) {
    const { path = '', code = String(error) } = error as NodeJS.ErrnoException;
    const wayOut =
      'Make it writable, or put ~/.local/bin on your PATH yourself. `npx --no-install jetlab` works without this.';
    throw fileError('file-unwritable', { path, reason: `the system refuses it (${code})`, wayOut }, { cause: error });
  }
}
