import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

const PRLIMIT = '/usr/bin/prlimit';

/**
 * Marks all processes of one run of a command, so that they are found after they have left its process group and lost
 * their parent. Each process inherits two marks. One is a variable. The other outlasts an emptied environment: a limit
 * of resident memory, far above any real memory, which Linux shows and does not enforce.
 */
export class RunMark {
  readonly #number = 2 ** 52 + randomInt(2 ** 47);

  /** Each run has a variable of its own, so that the runs of a nested Jetlab keep the outer mark. */
  get variable(): Record<string, string> {
    return { [`JETLAB_RUN_${this.#number}`]: '1' };
  }

  /** For `grep -E`, on the environment or the limits of a process. It does not match itself. */
  get pattern(): string {
    return `JETLAB_RUN_${this.#number}[=]|^Max resident set +${this.#number} `;
  }

  /** The words that run a command with the limit. */
  get limiting(): string[] {
    return canLimit() ? [PRLIMIT, `--rss=${this.#number}:`, '--'] : [];
  }
}

function canLimit(): boolean {
  if (process.platform !== 'linux' || !existsSync(PRLIMIT) || !existsSync('/proc/self/limits')) return false;
  return /^Max resident set +\S+ +unlimited/m.test(readFileSync('/proc/self/limits', 'latin1'));
}
