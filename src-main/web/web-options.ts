import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { findWorkspace } from '#platform/workspace/paths.ts';

export interface WebOptions {
  workspaceDir: string;
  /** The `jetlab.yaml` that chose the workspace. */
  project: string | null;
  /** The port for the pages. 0 uses the port of the last start, or any free one. */
  port: number;
  opensBrowser: boolean;
}

export const WEB_USAGE = `Usage: web [--workspace DIR] [--port N] [--no-open]

  --workspace DIR   where settings, timeline and stored data are (default: the folder for user data)
  --port N          port of the pages on 127.0.0.1 (default: the last one, or any free one)
  --no-open         do not open a browser`;

/** Parses the arguments of the web host. Throws an `Error` whose message is meant for the terminal. */
export function readWebOptions(args: string[], env: Record<string, string | undefined>): WebOptions {
  const { values } = parseArgs({
    args,
    options: {
      workspace: { type: 'string' },
      port: { type: 'string' },
      'no-open': { type: 'boolean', default: false },
    },
  });
  const { dir, project } =
    values.workspace === undefined ? findWorkspace(env) : { dir: resolve(values.workspace), project: null };
  return {
    workspaceDir: dir,
    project,
    port: values.port === undefined ? 0 : readPort(values.port),
    opensBrowser: !values['no-open'],
  };
}

function readPort(text: string): number {
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port;
  throw new Error(`Write a number from 1 to 65535 after --port, not ${text}.`);
}
