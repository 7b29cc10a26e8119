import { z } from 'zod';
import { parseYamlValue } from '#basics/yaml/parse-yaml.ts';

const Words = z.union([z.string(), z.array(z.coerce.string())]).nullish();

const Service = z.looseObject({
  image: z.string(),
  entrypoint: Words,
  command: Words,
  profiles: z.array(z.string()).default([]),
  network_mode: z.string().optional(),
  ports: z.array(z.union([z.string(), z.number(), z.looseObject({})])).default([]),
  volumes: z
    .array(z.union([z.string(), z.looseObject({ source: z.string().optional(), target: z.string() })]))
    .default([]),
});
export type Service = z.infer<typeof Service>;

/** The contents of the files that together define the services of a Docker Compose set-up. */
export interface ComposeTexts {
  main: string;
  /** The override file beside the main Compose file. */
  override?: string | undefined;
  /**
   * The `.env` file beside the main Compose file. The user's environment is not read, because a project must be the
   * same for everybody.
   */
  env?: string | undefined;
}

/**
 * Returns the Compose services by name, with the override file merged in and the `.env` variables filled in. A variable
 * without a value is left as it is written.
 */
export function servicesOf({ main, override = '', env = '' }: ComposeTexts): [string, Service][] {
  const variables = new Map(
    Array.from(
      env.matchAll(/^\s*(?:export\s+)?(\w+)\s*=[ \t]*(?:"(.*?)"|'(.*?)'|([^\s#]*))/gm),
      ([, name = '', ...values]) => [name, values.join('')],
    ),
  );
  const [base, over] = [servicesIn(main, variables), servicesIn(override, variables)];
  return Object.keys({ ...base, ...over }).flatMap((name): [string, Service][] => {
    const both = (field: string): unknown[] => [over[name]?.[field] ?? [], base[name]?.[field] ?? []].flat();
    const { data } = Service.safeParse({
      ...base[name],
      ...over[name],
      ports: both('ports'),
      volumes: both('volumes'),
    });
    return data ? [[name, data]] : [];
  });
}

function servicesIn(
  text: string,
  variables: ReadonlyMap<string, string>,
): Record<string, Record<string, unknown> | null> {
  const filled = (_: unknown, value: unknown): unknown =>
    typeof value === 'string' ? fillIn(value, variables) : value;
  try {
    return z
      .object({ services: z.record(z.string(), z.looseObject({}).nullable()) })
      .parse(parseYamlValue(text, { reviver: filled, merge: true, logLevel: 'error' })).services;
  } catch {
    return {};
  }
}

function fillIn(text: string, variables: ReadonlyMap<string, string>): string {
  const pattern = /\$\$|\$(\w+)|\$\{(\w+)(?:(:?-)([^{}]*)|:?\?[^{}]*)?\}/g;
  return text.replace(pattern, (whole, bare?: string, braced?: string, operator?: string, fallback?: string) => {
    const value = variables.get(bare ?? braced ?? '');
    return (value === '' && operator === ':-' ? fallback : value) ?? fallback ?? whole;
  });
}

/**
 * Returns the nats-server flags of a service, keyed by name without the dashes. A flag without a value maps to `''`.
 */
export function flagsOf({ entrypoint, command }: Service): Map<string, string> {
  const words = serverArguments(
    [entrypoint, command].flatMap((own) => (typeof own === 'string' ? split(own) : (own ?? []))),
  );
  const flags = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) continue;
    // Always take the word after `--pass` or `--auth` as the value. Otherwise a secret that begins with a dash would be
    // read as a flag, and printed.
    const takesNext = /^(?:pass|auth)$/.test(name) || words[0]?.startsWith('-') === false;
    flags.set(name, value ?? (takesNext ? words.shift() : undefined) ?? '');
  }
  return flags;
}

/**
 * For a shell command such as `sh -c "… nats-server ARGUMENTS"`, returns ARGUMENTS, or nothing if the script does not
 * run nats-server. Any other command is returned unchanged.
 */
function serverArguments(words: string[]): string[] {
  if (!/^(?:.*\/)?(?:ba|a|da)?sh$/.test(words[0] ?? '')) return words;
  const script = words[words.findIndex((word) => /^-\w*c\w*$/.test(word)) + 1] ?? '';
  const all = split(script.replaceAll('\\\n', ' '));
  const start = all.findLastIndex((word) => /^(?:.*\/)?nats-server$/.test(word));
  const end = all.findIndex((word, at) => at > start && /^[;&|]/.test(word));
  return start === -1 ? [] : all.slice(start + 1, end === -1 ? undefined : end);
}

/** Splits a command line into words and operators, and removes the quotes. */
function split(line: string): string[] {
  const words = line.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|[^\s"';&|])+|[;&|]+/gs) ?? [];
  return words.map((word) =>
    word.replace(
      /"((?:\\.|[^"\\])*)"|'([^']*)'/gs,
      (_, double?: string, single?: string) => single ?? double?.replace(/\\(["\\])/g, '$1') ?? '',
    ),
  );
}

/**
 * Returns the port on this computer to which a container port is published, as the Compose file writes it; `null` if it
 * is not published.
 */
export function publishedPort({ ports, network_mode: mode }: Service, port: string): string | null {
  if (mode === 'host') return port;
  for (const own of ports) {
    const [published, target] =
      typeof own === 'object'
        ? [own['published'], own['target']]
        : (/(\$\{[^}]*\}|[^:]+):([^:/]+)(?:\/tcp)?$/.exec(String(own))?.slice(1) ?? []);
    if (published !== undefined && String(target) === port) return String(published);
  }
  return null;
}
