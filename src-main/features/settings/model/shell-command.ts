import { z } from 'zod';

/** What `jetlab` is in the user's shell. */
export const ShellCommand = z.object({
  /**
   * - `installed`: Jetlab has installed it, and it runs this copy.
   * - `other-copy`: Jetlab has installed it, for a copy in another folder.
   * - `foreign`: something else has put a `jetlab` there, such as a package or npm.
   */
  state: z.enum(['missing', 'installed', 'other-copy', 'foreign']),
  /** Where the command is, or would be installed. */
  file: z.string(),
  /** Whether the folder of `file` is on the PATH with which Jetlab was started. */
  isOnPath: z.boolean(),
  /** The start-up files of the shell that have, or would get, a line that puts the folder on the PATH. */
  profiles: z.array(z.string()),
});
export type ShellCommand = z.infer<typeof ShellCommand>;

/** Says where the command is, or what installing it would write. */
export function describeShellCommand({ state, file, isOnPath, profiles }: ShellCommand): string {
  const line = profiles.length === 0 ? '' : `, with a line for the PATH in ${profiles.join(' and ')}`;
  switch (state) {
    case 'missing':
      return `jetlab is not a command of your shell. It would be ${file}${line}.`;
    case 'installed':
      return `jetlab is installed as ${file}${line}.${isOnPath ? '' : ' It works in a new terminal.'}`;
    case 'other-copy':
      return `${file} runs another copy of Jetlab.`;
    case 'foreign':
      return `jetlab is ${file}. Jetlab has not written that file, and leaves it alone.`;
  }
}
