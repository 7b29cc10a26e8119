import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { fileText } from '#basics/text/file-text.ts';
import { parseYaml } from '#basics/yaml/parse-yaml.ts';
import { isMap, isPair, isScalar, isSeq, visit } from '#basics/yaml/syntax-tree.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import type { ProtobufShapes } from '#features/message/service/payload/formats/protobuf.ts';
import { readProto } from '#features/message/service/payload/schema-files.ts';
import {
  jsonRules,
  type SchemaRule,
  type SchemaSource,
} from '#features/message/service/payload/schema/schema-registry.ts';
import type { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { linkedProject } from '#platform/workspace/project-folder.ts';
import { allowedFilesPath, projectGuard } from '../outside/allowed-files.ts';
import { pathOf, projectOf } from '../project-folders.ts';
import type { Project } from '../read-project.ts';
import { nameIn } from '../request/request-files.ts';
import { asyncApiRules, isAsyncApi } from './asyncapi-rules.ts';
import { jsonSchemaRules } from './json-schema-rules.ts';

/**
 * The schema files that are used automatically if they are next to jetlab.yaml, even if jetlab.yaml does not list them.
 */
const USUAL = ['asyncapi.yaml', 'asyncapi.yml', 'asyncapi.json'];
/** Matches a token such as `{id}`, which a design and AsyncAPI write for any value. */
const PLACEHOLDER = /(?<=^|\.)\{[^{}.]+\}(?=\.|$)/g;
/** Matches a list, a template field, an empty token, or a wildcard that the server would take literally. */
const NO_PATTERN = /[\s,{}]|(?:^|\.)(?:\.|$)|[^.][*>]|\*[^.]|>.|\.#$/;
const MAX_BYTES = 5_000_000;
const MAX_FILES = 500;

const UNREAD_PROJECT: SchemaRule = {
  pattern: '>',
  from: 'the schemas of jetlab.yaml',
  kind: 'unread',
  reason: 'Jetlab cannot read that file',
};

export interface ProjectSchemas {
  rules: SchemaRule[];
  /** The path of every schema file that Jetlab looked for, whether or not the file exists. */
  files: string[];
  /** The files that were not read, because they are outside the project's folder and not allowed. */
  refused: string[];
  /** Sentences about files that cannot be used. */
  problems: string[];
}

/** The schemas in the folder of a workspace's project. Reads them again when one of their files has changed. */
export function projectSchemas(workspace: string): SchemaSource {
  const file = linkedProject(workspace);
  const none: ProjectSchemas = { rules: [], files: [], refused: [], problems: [] };
  if (file === null) return () => none.rules;
  const guard = projectGuard(workspace, dirname(file));
  let known = none;
  let design: string | null = null;
  let stamp: string | null = null;
  const stampNow = (): string =>
    [
      ...[file, allowedFilesPath(workspace), design ?? [], known.files].flat().map(stampOf),
      ...known.refused.map((path) => guard.allows(path)),
    ].join();
  return () => {
    if (stamp === stampNow()) return known.rules;
    const project = projectOf(workspace);
    known = project === null ? { ...none, rules: [UNREAD_PROJECT] } : readSchemas(project, guard);
    design = pathOf(workspace, 'design');
    if (design !== null && !existsSync(design))
      known.rules.push({ pattern: '>', from: 'the design', kind: 'unread', reason: 'its file is missing' });
    stamp = stampNow();
    return known.rules;
  };
}

function stampOf(path: string): string {
  try {
    const { mtimeMs, size, ino } = statSync(path);
    return `${mtimeMs} ${size} ${ino}`;
  } catch {
    return '';
  }
}

/** The schemas that a project names, with their imports and references. Reads only the files that the guard allows. */
export function readSchemas({ folder, schemas }: Project, guard: FolderGuard): ProjectSchemas {
  const [looked, refused] = [new Set<string>(), new Set<string>()];
  const isAllowed = (path: string): boolean => {
    const allows = guard.allows(path);
    (allows ? looked : refused).add(path);
    return allows;
  };
  // Treat a file that the guard refuses as existing, so that the attempt to read it reports the refusal and not a
  // missing file.
  const exists = (path: string): boolean => !isAllowed(path) || existsSync(path);
  const bytesAt = (path: string): Buffer => {
    if (!isAllowed(path))
      throw new Error(`${nameIn(folder, path)} is outside the folder of the project, where only \`jetlab up\` reads`);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats?.isFile()) throw new Error(`there is no file ${path}`);
    if (stats.size > MAX_BYTES) throw new Error(`${path} is larger than ${MAX_BYTES / 1_000_000} MB`);
    return readFileSync(path);
  };
  const usual = USUAL.filter((file) => exists(join(folder, file)) && !schemas.some((schema) => schema.file === file));
  const entries: Project['schemas'] = [...schemas, ...usual.map((file) => ({ file, key: '>' }))];
  const problems: string[] = [];
  const rules = entries.flatMap(({ file: from, subject, bucket, key, type }): SchemaRule[] => {
    const pattern = (bucket === undefined ? subject : subjectOfKey(bucket, key))?.replaceAll(PLACEHOLDER, '*');
    const path = join(folder, from);
    const isProtobuf = /\.proto$/i.test(from);
    try {
      if (isProtobuf) return [{ pattern: needed(pattern), from, ...protoAt(path, type, folder, { exists, bytesAt }) }];
      const uri = pathToFileURL(path).href;
      const { files, numbers } = withReferred(uri, bytesAt);
      const { [uri]: document } = files;
      const reported = isAsyncApi(document)
        ? asyncApiRules(from, uri, files)
        : jsonSchemaRules(from, needed(pattern), document, type);
      return jsonRules(reported, { uri, files, numbers });
    } catch (error) {
      const reason = (error instanceof Error ? error.message : String(error)).replace(/\.$/, '');
      problems.push(`Jetlab cannot use the schema ${from}: ${reason}.`);
      if (pattern === undefined || NO_PATTERN.test(pattern)) return [{ pattern: '>', from, kind: 'unread', reason }];
      return [{ pattern, from, kind: 'unusable', reason, isProtobuf }];
    }
  });
  return { rules, files: [...looked], refused: [...refused], problems };
}

function needed(pattern: string | undefined): string {
  if (pattern === undefined) throw new Error('jetlab.yaml names no subject and no bucket for it');
  if (NO_PATTERN.test(pattern))
    throw new Error(`“${pattern}” in jetlab.yaml is not one subject with wildcards as whole tokens`);
  return pattern;
}

/**
 * Reads a Protobuf file with its imports. Looks for each import in the file's folder, and then in each parent folder up
 * to the project's folder.
 */
function protoAt(
  path: string,
  wanted: string | undefined,
  folder: string,
  { exists, bytesAt }: { exists(path: string): boolean; bytesAt(path: string): Buffer },
) {
  const shapes: ProtobufShapes = { messages: {}, enums: {} };
  const roots = [dirname(path)];
  for (let at = dirname(path); at.length > folder.length; at = dirname(at)) roots.push(dirname(at));
  const types = readProto(path, shapes, (name) => {
    const candidates = name === path ? [path] : roots.map((root) => join(root, name));
    const file = candidates.find(exists) ?? candidates[0] ?? path;
    return { file, bytes: bytesAt(file) };
  });
  const fitting = types.filter((type) => wanted === undefined || type === wanted || type.endsWith(`.${wanted}`));
  const type = types.find((type) => type === wanted) ?? (fitting.length === 1 ? fitting[0] : undefined);
  if (type === undefined) throw new Error(`type in jetlab.yaml must be one of its messages: ${types.join(', ')}`);
  return { kind: 'protobuf' as const, type, shapes };
}

/**
 * Reads a schema file and all files that it refers to, keyed by URL, and their numbers as they are written. Never
 * fetches a file from a network.
 */
function withReferred(first: string, bytesAt: (path: string) => Buffer) {
  const numbers = new Set<string>();
  const files = new Map<string, unknown>([[first, null]]);
  for (const uri of files.keys()) {
    if (files.size > MAX_FILES) throw new Error(`it refers to more than ${MAX_FILES} files`);
    const path = fileURLToPath(uri);
    const parsed = parseYaml(fileText(path, bytesAt(path)), { merge: true });
    const [mistake] = parsed.errors;
    if (mistake) throw new Error(mistake.message.split('\n')[0]?.replace(/:$/, ''));
    visit(parsed, {
      // The choices of a text, such as `007`, are texts although YAML reads them as numbers.
      Map(_, map) {
        if (map.get('type') !== 'string') return;
        const choices = map.get('enum');
        for (const choice of [map.get('const', true), ...(isSeq(choices) ? choices.items : [])])
          if (isScalar(choice) && typeof choice.value === 'number') choice.value = choice.source;
      },
      Scalar(_, scalar, path) {
        const { value, source = '' } = scalar;
        if (typeof value === 'number' && isAllowedText(source, path)) scalar.value = source;
        else if (typeof value === 'number' && /^[-+\d.e]+$/i.test(source)) numbers.add(source);
      },
    });
    const document: unknown = parsed.toJS();
    files.set(uri, document);
    for (const [, ref = ''] of JSON.stringify(document).matchAll(/"\$ref":"([^"#]+)/g)) {
      const url = URL.parse(ref, uri);
      const isLocal = url?.protocol === 'file:' && url.host === new URL(first).host;
      // Only local JSON and YAML files are followed. Any other `$ref` is the `$id` of a schema.
      if (isLocal && /\.(?:json|ya?ml)$/i.test(url.pathname) && !files.has(url.href)) files.set(url.href, null);
    }
  }
  return { files: Object.fromEntries(files), numbers: [...numbers] };
}

/** Whether an allowed value such as `007` or a phone number is a text, as it is in a request. */
function isAllowedText(written: string, path: readonly unknown[]): boolean {
  const isAllowed = /^(?:enum|const)$/.test(String(path.findLast(isPair)?.key));
  return (
    isAllowed && /^(?:0\d|\+\d{5})/.test(written) && !/integer|number/.test(String(path.findLast(isMap)?.get('type')))
  );
}
