import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { parseDuration, toMillis } from '#basics/text/duration.ts';
import type { Call } from './call.ts';

/** An MCP tool. Its name, description and input are all that the assistant knows of it. */
export interface Tool<Input extends z.ZodObject = z.ZodObject> {
  name: string;
  title: string;
  description: string;
  input: Input;
  /**
   * Whether the tool only reads, or can change and delete data. With `--read-only`, and on servers other than the lab,
   * only `reads` tools are offered.
   */
  does: 'reads' | 'changes';
  /** The tool can make the user's programs act, so its effects may reach beyond the NATS servers. */
  reachesPrograms?: true;
  /** Set if the tool works only on the lab. It is then not offered with `--context`. */
  isLabOnly?: true;
  /** The name of a `jetlab` command that the tool needs. If this build lacks that command, the tool is not offered. */
  needs?: string;
  /**
   * Runs the tool. The MCP server truncates the result to its size limit, and reports a thrown JetlabError with its
   * help text.
   */
  run(input: z.output<Input>, call: Call): Promise<object>;
}

export function tool<Input extends z.ZodObject>(spec: Tool<Input>): Tool {
  return spec;
}

/** A duration with its unit, read as milliseconds. */
export const Millis = z.string().transform((text, context) => {
  try {
    return toMillis(parseDuration(text));
  } catch {
    context.addIssue({ code: 'custom', message: 'write a duration with its unit, such as 30s or 5m' });
    return z.NEVER;
  }
});

/** Creates the error for input that the schema allows but the tool cannot use. */
export function badInput(name: string, issue: string): JetlabError {
  return commandError('bad-input', { name, issues: [issue] });
}
