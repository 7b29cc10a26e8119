import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { MockEntry, RunningMock } from '../model/mock/mock.ts';
import { Checked, path, text } from './request.ts';

/** The contract for mocks. A mock answers requests in place of a service that is not running. */
export const mock = {
  'mock.running': topic({ past: 'none', params: z.null(), value: z.array(RunningMock) }),
  /** The mock files of the project, or of the workspace if it has no project. */
  'mock.files': topic({
    past: 'live',
    params: z.null(),
    value: z.object({ folder: z.string(), files: z.array(MockEntry) }),
  }),
  /** Reads a mock file. `version` identifies its text; pass it as `base` to `mock.save`. */
  'mock.read': command({ effect: 'local', input: z.object({ path }), output: z.object({ text, version: z.string() }) }),
  /** Saves a mock file. Refused if the file no longer has the version `base`, which is `null` for a new file. */
  'mock.save': command({
    effect: 'local',
    input: z.object({ path, text, base: z.string().nullable() }),
    output: z.object({ version: z.string() }),
  }),
  /** Deletes a mock file, and stops its mock. */
  'mock.remove': command({ effect: 'local', input: z.object({ path }), output: z.null() }),
  'mock.check': command({ effect: 'local', input: z.object({ text }), output: Checked }),
  /**
   * Replaces the definition of a running mock with new file text. If the text has a mistake, the mock answers as before
   * and reports a `problem`.
   */
  'mock.reload': command({ effect: 'write', input: z.object({ id: z.string(), text }), output: z.null() }),
  /**
   * Starts a mock from a text, or from a file of `mock.files`. A mock from a file is reloaded when the file changes.
   * `from` is the absolute path of the file that the text was read from.
   *
   * @throws `project-file-invalid`, or `not-allowed` if the login may not subscribe
   */
  'mock.start': command({
    effect: 'write',
    input: z.object({ name: z.string().max(1_000), text: text.optional(), from: z.string().max(4_096).optional() }),
    output: z.object({ id: z.string() }),
  }),
  'mock.stop': command({ effect: 'read', input: z.object({ id: z.string() }), output: z.null() }),
};
