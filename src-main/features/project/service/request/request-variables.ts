import { parseTemplate } from '#features/message/model/message-template.ts';
import type { YamlProblem } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { Filler, type FillProblem } from '../../model/request/fill-in.ts';
import { textOf } from '../../model/request/json-value.ts';
import type { RequestFile, Variables } from '../../model/request/request-file.ts';
import { fieldNamesIn } from '../../model/request/secret-fields.ts';
import type { FieldValues } from './project-secrets.ts';
import type { Secrets } from './secrets.ts';

const SOURCES = { env: 'the environment variable ', secret: 'the secret ' };

/** The values that the request files of one run save with `keep`, for use in later files. */
export class KeptValues {
  readonly values: Variables = {};
  /** The secrets that earlier files have read, by their source. A kept value can contain one. */
  readonly hidden = new Map<string, string>();
  /** For each value that could not be kept, the name of the request that should have produced it. */
  readonly #missing = new Map<string, string>();

  /**
   * Stores the values that a request file has saved with `keep`. If the file failed to produce one of them, deletes the
   * old value of that name, so that later files do not use a stale value.
   */
  replace(request: string, file: RequestFile, kept: Variables): void {
    for (const name of keptNames(file)) {
      delete this.values[name];
      if (Object.hasOwn(kept, name)) this.#missing.delete(name);
      else this.#missing.set(name, request);
    }
    Object.assign(this.values, kept);
  }

  /** The kept values that no variable of a file overrides. */
  inEffect(variables: Variables): Variables {
    return Object.fromEntries(Object.entries(this.values).filter(([name, value]) => variables[name] === value));
  }

  /** Returns a problem for each missing value that a generated field of its name, such as `{{uuid}}`, would replace. */
  replacedIn(text: string, variables: readonly string[]): FillProblem[] {
    return [...this.#missing.keys()]
      .filter(
        (name) => !variables.includes(name) && uses(text, name) && parseTemplate(`{{${name}}}`).problems.length === 0,
      )
      .map((name) => ({ text: `{{${name}}} would get a generated value.`, variable: name }));
  }

  /** Appends the cause to a `Filler` problem, if the missing value is one that an earlier request failed to keep. */
  explain({ text: problem, variable: name = '' }: FillProblem): string {
    const request = this.#missing.get(name);
    return request === undefined ? problem : `${problem} The request ${request} should have kept ${name}, but failed.`;
  }
}

/** The sources of a request's variables, other than the request file itself. */
export interface VariableSources {
  /** The variables of the environment and of the command line. They override those of the file. */
  variables: Variables;
  /** The source of `{{secret.NAME}}` and `{{env.NAME}}`. Their values never appear in an outcome. */
  secrets: Pick<Secrets, 'env' | 'read'>;
  /**
   * The values that earlier files of the run have saved with `keep`. This request adds its own. Any other variable of
   * the same name overrides a kept value.
   */
  kept?: KeptValues | undefined;
}

/**
 * Lists the environment variables and secrets that a request would read, named as they are shown to the user. Reads
 * none of them.
 */
export function outsideSourcesOf(file: RequestFile): string[] {
  const { text } = usedVariablesOf(file, {});
  return (['env', 'secret'] as const).flatMap((kind) => fieldNamesIn(text, kind).map((name) => SOURCES[kind] + name));
}

/** Sorts values that are keyed by their source into variables and secrets. */
export function byField(hidden: ReadonlyMap<string, string>): FieldValues {
  const of = (prefix: string) =>
    Object.fromEntries(
      [...hidden].flatMap(([source, value]) =>
        source.startsWith(prefix) ? [[source.slice(prefix.length), value]] : [],
      ),
    );
  return { env: of(SOURCES.env), secret: of(SOURCES.secret) };
}

/** Returns each NAME that a request reads with `{{env.NAME}}` or `{{secret.NAME}}`. */
export function outsideNamesOf(file: RequestFile): string[] {
  const { text } = usedVariablesOf(file, {});
  return (['env', 'secret'] as const).flatMap((kind) => fieldNamesIn(text, kind));
}

/** The names of the given variables that none of the requests uses. */
export function unusedVariables(files: readonly RequestFile[], given: Variables): string[] {
  const used = new Set(files.flatMap((file) => usedVariablesOf(file, given).used.map(([name]) => name)));
  return Object.keys(given).filter((name) => !used.has(name));
}

/**
 * Adds to the remarks of each request the variables that it uses in place of a value that an earlier one keeps.
 *
 * @param given the variables of the environment and of the command line
 */
export function withHiddenKept<Request extends { file: RequestFile; remarks: YamlProblem[] }>(
  requests: readonly Request[],
  given: Variables,
): Request[] {
  const kept = new Set<string>();
  return requests.map((request) => {
    const hidden = usedVariablesOf(request.file, given)
      .used.filter(([name]) => kept.has(name))
      .map(([name]) => ({
        line: 1,
        column: 1,
        field: '',
        text: `It uses the variable ${name}, and not the ${name} that an earlier file keeps`,
      }));
    for (const name of keptNames(request.file)) kept.add(name);
    return { ...request, remarks: [...request.remarks, ...hidden] };
  });
}

function uses(text: string, name: string): boolean {
  return new RegExp(String.raw`\{\{\s*${name}(?:[.[][^{}\s]+)?\s*\}\}`).test(text);
}

function keptNames({ steps }: RequestFile): string[] {
  return steps.flatMap(({ keep }) => Object.keys(keep));
}

/**
 * Finds the variables that a request uses, in dependency order. The returned `text` contains the steps and the values
 * of those variables.
 */
function usedVariablesOf(file: RequestFile, given: Variables) {
  const all = Object.entries({ ...file.variables, ...given });
  const seen = new Set<string>();
  const usedIn = (text: string): typeof all =>
    all.flatMap(([name, value]) => {
      if (seen.has(name) || !uses(text, name)) return [];
      seen.add(name);
      return [...usedIn(JSON.stringify(value)), [name, value]];
    });
  const used = usedIn(JSON.stringify(file.steps));
  return { used, text: JSON.stringify([file.steps, used.map(([, value]) => value)]) };
}

/**
 * Resolves the variables of a request once, so that a generated value such as `{{uuid}}` is the same in all steps.
 * Unused variables are skipped, so their secrets are not read.
 */
export async function variablesOf(
  file: RequestFile,
  { variables: given, secrets, kept = new KeptValues() }: VariableSources,
) {
  const { used, text } = usedVariablesOf(file, given);
  const variables: Variables = {};
  const problems = kept.replacedIn(text, [...used.map(([name]) => name), ...keptNames(file)]);
  for (const name of fieldNamesIn(text, 'env')) {
    const value = secrets.env[name];
    if (typeof value === 'string') variables[`env.${name}`] = value;
    else problems.push({ text: `The environment variable ${name} is not set, or this run may not read it.` });
  }
  for (const name of fieldNamesIn(text, 'secret')) {
    const value = await secrets.read(name);
    if (value !== null) variables[`secret.${name}`] = value;
    else
      problems.push({
        text: `The secret ${name} is neither in the keychain nor an environment variable with a value, or this run may not read it.`,
      });
  }
  const { hidden } = kept;
  for (const [field, value] of Object.entries(variables))
    hidden.set(
      field.replace(/^(env|secret)\./, (_, kind: keyof typeof SOURCES) => SOURCES[kind]),
      textOf(value),
    );
  Object.assign(variables, kept.values);
  for (const [name, value] of problems.length > 0 ? [] : used) {
    const filler = new Filler(variables, { index: 0, now: Date.now(), random: Math.random });
    variables[name] = filler.value(value);
    problems.push(...filler.unfilled.map((problem) => namingCircle(problem, name, used)));
  }
  return { variables, hidden, problems };
}

/**
 * Explains a `Filler` problem of the variable `name` if the missing field is another variable in use. Variables are
 * filled in in dependency order, so that one can be missing only if it depends on `name`.
 */
function namingCircle(problem: FillProblem, name: string, used: readonly (readonly [string, unknown])[]): FillProblem {
  const missing = problem.variable;
  const names = used.map(([one]) => one);
  if (missing === undefined || !names.slice(names.indexOf(name)).includes(missing)) return problem;
  if (missing === name) return { text: `The variable ${name} uses itself.` };
  return { text: `The variables ${missing} and ${name} need each other, so neither has a value.` };
}
