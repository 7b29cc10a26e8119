import { appendFileSync, existsSync, lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { MARK } from './command-scripts.ts';

/** Puts `~/.local/bin` on the PATH. fish understands this line too. */
export const PATH_LINE = 'export PATH="$HOME/.local/bin:$PATH"';

const MARKED_LINE = `${PATH_LINE} # ${MARK}\n`;

/** The start-up files of the user's shells, and Jetlab's line in them. */
export class Profiles {
  readonly #byShell: Record<string, string[]>;
  readonly #login: string[];
  /** The files that the user's own shell reads. */
  readonly own: string[];

  constructor(home: string, env: NodeJS.ProcessEnv) {
    const common = join(home, '.profile');
    this.#login = [join(home, '.bash_profile'), join(home, '.bash_login'), common];
    this.#byShell = {
      // A login shell, as on macOS, reads only the first of its files that exists, and not .bashrc.
      bash: [join(home, '.bashrc'), this.#login.find(existsSync) ?? common],
      zsh: [join(env['ZDOTDIR'] || home, '.zshrc')],
      fish: [join(env['XDG_CONFIG_HOME'] || join(home, '.config'), 'fish', 'conf.d', 'jetlab.fish')],
    };
    this.own = this.#byShell[basename(env['SHELL'] || 'bash')] ?? [common];
  }

  /** The files that have Jetlab's line, of any shell. */
  get marked(): string[] {
    const all = new Set([...Object.values(this.#byShell).flat(), ...this.#login]);
    return [...all].filter((file) => read(file).includes(MARKED_LINE));
  }

  addLine(): void {
    for (const file of this.own) {
      const text = read(file);
      if (text.includes(MARKED_LINE)) continue;
      mkdirSync(dirname(file), { recursive: true });
      appendFileSync(file, `${text === '' || text.endsWith('\n') ? '' : '\n'}${MARKED_LINE}`);
    }
  }

  removeLine(): void {
    for (const file of this.marked) {
      const rest = read(file).replaceAll(MARKED_LINE, '');
      // Writes in place, because the file is often a link into a repository of dotfiles.
      if (rest === '' && !lstatSync(file).isSymbolicLink()) rmSync(file);
      else writeFileSync(file, rest, 'latin1');
    }
  }
}

/** Latin-1 keeps every byte, whatever the encoding of the file. */
function read(file: string): string {
  return existsSync(file) ? readFileSync(file, 'latin1') : '';
}
