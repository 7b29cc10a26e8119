import { parseArgs } from 'node:util';
import { nearestName } from '#basics/text/nearest-name.ts';

const OPTIONS = {
  web: { type: 'boolean' },
  port: { type: 'string' },
  workspace: { type: 'string' },
  'no-open': { type: 'boolean' },
} as const;

export interface OpenArguments {
  /** True if the user asked for the web host: with `--web`, or by giving a port, which only the web host uses. */
  web: boolean;
  port: number | null;
  workspace: string | null;
  /** Whether to open the web host's URL in a browser. The URL is printed in either case. */
  openBrowser: boolean;
}

/** Thrown for invalid arguments. Its message is written for the user. */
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
    return parseArgs({ args, options: OPTIONS });
  } catch (error) {
    const flags = Object.keys(OPTIONS).map((name) => `--${name}`);
    const unknown = args.find((arg) => arg.startsWith('-') && !flags.includes(arg.split('=')[0] ?? ''));
    const meant = unknown === undefined ? null : nearestName(unknown, flags);
    const message = error instanceof Error ? error.message : String(error);
    throw new UsageError(meant === null ? message : `${message}\n(Did you mean ${meant}?)`, { cause: error });
  }
}

function parsePort(text: string): number {
  const port = Number(text);
  if (!/^\d+$/.test(text) || port < 1 || port > 65_535) {
    throw new UsageError(`Write a number from 1 to 65535 after --port, not "${text}".`);
  }
  return port;
}
