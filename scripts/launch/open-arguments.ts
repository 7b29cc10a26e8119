import { parseArgs } from 'node:util';

export interface OpenArguments {
  /** The user asks for the web host with `--web`, or with a port, because only the web host has one. */
  web: boolean;
  port: number | null;
  workspace: string | null;
  /** Whether a browser is opened; the address is printed anyway. */
  openBrowser: boolean;
}

/** Invalid arguments. The message is one sentence. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** Reads what follows `jetlab open`. @throws UsageError */
export function parseOpenArguments(args: string[]): OpenArguments {
  const { values } = parse(args);
  const port = values.port === undefined ? null : parsePort(values.port);
  return {
    web: values.web === true || port !== null,
    port,
    workspace: values.workspace ?? null,
    openBrowser: values['no-open'] !== true,
  };
}

/** The web host's arguments for these options. */
export function webHostArguments(wanted: OpenArguments): string[] {
  return [
    ...(wanted.port === null ? [] : ['--port', String(wanted.port)]),
    ...(wanted.workspace === null ? [] : ['--workspace', wanted.workspace]),
    ...(wanted.openBrowser ? [] : ['--no-open']),
  ];
}

function parse(args: string[]) {
  try {
    return parseArgs({
      args,
      options: {
        web: { type: 'boolean' },
        port: { type: 'string' },
        workspace: { type: 'string' },
        'no-open': { type: 'boolean' },
      },
    });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error), { cause: error });
  }
}

function parsePort(text: string): number {
  const port = Number(text);
  if (!/^\d+$/.test(text) || port < 1 || port > 65_535) {
    throw new UsageError(`Write a number from 1 to 65535 after --port, not "${text}".`);
  }
  return port;
}
