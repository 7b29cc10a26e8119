import type { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Contract, Host } from '#features/contracts.ts';
import type { Batch, Command, Feed, Topic } from '../protocol/contract.ts';
import type { Caller, ItemSource, Served, ValueSource } from './serve.ts';
import '#basics/errors/problem-texts.ts';

/**
 * A command, topic or feed with its handler. It is loosely typed, because it is looked up by a name that is known only
 * at run time.
 */
type Entry =
  | { spec: Command<z.ZodType, z.ZodType>; handler: (input: unknown, caller: Caller) => unknown }
  | { spec: Topic<z.ZodType, z.ZodType>; handler: (params: unknown) => ValueSource<unknown> }
  | { spec: Feed<z.ZodType, z.ZodType>; handler: (params: unknown) => ItemSource<unknown> };

/** A finished call of a command, with its output or its error. `input` is the validated input. */
export interface AnsweredCall {
  name: string;
  input: unknown;
  answer: { ok: true; output: unknown } | { ok: false; error: JetlabError };
}

type HostOptions = Parameters<typeof createHost>[1];

/** Like `createHost`, but serves only some parts of the contract. Other names are refused with `unknown-command`. */
export function createPartOfHost(served: Partial<Served<Contract>>, options: HostOptions): Host {
  return createHost(served as Served<Contract>, options);
}

/**
 * Creates the host's API for callers in the same process. It validates every input, whoever sends it. Errors are
 * JetlabErrors: `call` rejects with them, and `watch` and `follow` throw them. Any other error from a handler is a bug.
 * It is passed to `onBug`, and the caller gets the error `unexpected`.
 */
export function createHost(
  served: Served<Contract>,
  options: {
    actor: Actor;
    /** Called before each command. If it rejects, the command is refused. */
    admit?: (name: string) => Promise<void>;
    /** Can replace an error with one that names its real cause, such as a full disk. */
    explain?: (error: JetlabError) => JetlabError;
    onBug?: (name: string, error: unknown) => void;
    /** Called with the result of every command, from any client. */
    onAnswered?: (call: AnsweredCall) => void;
  },
): Host {
  const host = {
    async call(name: string, input: unknown, gone?: AbortSignal): Promise<unknown> {
      const caller: Caller = { actor: options.actor, ...(gone && { gone }) };
      const entry = find(served, name, 'command');
      const parsed = parse(entry.spec.input, input, name);
      try {
        await options.admit?.(name);
        const output = (await entry.handler(parsed, caller)) ?? null;
        options.onAnswered?.({ name, input: parsed, answer: { ok: true, output } });
        return output;
      } catch (error) {
        if (error instanceof JetlabError) {
          options.onAnswered?.({ name, input: parsed, answer: { ok: false, error } });
          throw options.explain?.(error) ?? error;
        }
        options.onBug?.(name, error);
        const failure = JetlabError.fromData(toErrorData(error, name));
        throw options.explain?.(failure) ?? failure;
      }
    },
    watch(name: string, params: unknown, onValue: (value: unknown) => void): () => void {
      const entry = find(served, name, 'topic');
      return entry.handler(parse(entry.spec.params, params, name)).subscribe(onValue);
    },
    follow(name: string, params: unknown, onBatch: (batch: Batch<unknown>, restarted: boolean) => void): () => void {
      const entry = find(served, name, 'feed');
      return entry.handler(parse(entry.spec.params, params, name)).subscribe(onBatch);
    },
  };
  return host as Host;
}

function find<K extends Entry['spec']['kind']>(
  served: Served<Contract>,
  name: string,
  kind: K,
): Extract<Entry, { spec: { kind: K } }> {
  const entry = Object.hasOwn(served, name) ? (served as unknown as Record<string, Entry>)[name] : undefined;
  if (entry?.spec.kind !== kind) throw commandError('unknown-command', { name });
  return entry as Extract<Entry, { spec: { kind: K } }>;
}

function parse(schema: z.ZodType, input: unknown, name: string): unknown {
  const parsed = schema.safeParse(input);
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues.slice(0, 10).map((issue) => {
    const path = issue.path.map(String).join('.');
    return path === '' ? issue.message : `${path}: ${issue.message}`;
  });
  throw commandError('bad-input', { name, issues });
}
