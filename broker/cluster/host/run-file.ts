import { readFileSync, rmSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';

/**
 * The run file lists the running processes of a lab. The broker host writes the file, so that after a crash the next
 * start of the lab can stop these processes. A pid may have been reused by then, so leftovers.ts also checks each
 * process's start time and what the process reports about itself.
 */
const RunningProcess = z.object({ pid: z.number().int().positive(), startTime: z.string().nullable() });
export type RunningProcess = z.infer<typeof RunningProcess>;

const RunningServer = RunningProcess.extend({
  node: z.string(),
  /** Server id from /varz; `null` until the server has answered. */
  serverId: z.string().nullable(),
  /** Where the server's own monitor answers, once it has a server id. The proxy before it ends with the broker host. */
  monitorPort: z.number().int(),
  monitorPath: z.string().optional(),
  program: z.string(),
  configPath: z.string(),
});
export type RunningServer = z.infer<typeof RunningServer>;

export const RunFile = z.object({
  version: z.literal(1),
  brokerHost: RunningProcess,
  /** The process that started the broker host. */
  parent: RunningProcess,
  servers: z.array(RunningServer),
});
export type RunFile = z.infer<typeof RunFile>;

/**
 * Reads the run file. The result is `missing` if there is none, and `unreadable` if it is damaged or has another
 * version.
 */
export function readRunFile(path: string): { at: 'found'; run: RunFile } | { at: 'missing' } | { at: 'unreadable' } {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    return { at: (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'missing' : 'unreadable' };
  }
  try {
    return { at: 'found', run: RunFile.parse(JSON.parse(text)) };
  } catch {
    return { at: 'unreadable' };
  }
}

export function writeRunFile(path: string, run: RunFile): void {
  replaceFile(path, JSON.stringify(run, null, 2));
}

export function removeRunFile(path: string): void {
  rmSync(path, { force: true });
}
