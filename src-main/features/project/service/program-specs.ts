import { resolve } from 'node:path';
import { shellWord } from '#basics/text/shell-word.ts';
import type { ProgramSpec } from '#features/program/model/runner.ts';
import type { Project } from './read-project.ts';

/**
 * The programs of a project, as the runner starts them. A mock is the command `jetlab mock`.
 *
 * @param jetlab the words that run Jetlab's command line on this lab
 */
export function programSpecs({ programs, folder }: Project, jetlab: readonly string[]): ProgramSpec[] {
  return Object.entries(programs).map(([name, { run, mock = '', cwd = '.', env = {}, instances, user = null }]) => ({
    name,
    command: run ?? `jetlab mock ${shellWord(mock)}`,
    words: run === undefined ? [...jetlab, 'mock', '--', mock] : null,
    cwd: resolve(folder, cwd),
    env: Object.fromEntries(Object.entries(env).map(([variable, value]) => [variable, String(value)])),
    instances,
    user,
  }));
}
