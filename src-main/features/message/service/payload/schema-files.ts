import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import protobuf from 'protobufjs';
import descriptor from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' };
import { readLimited, replaceFile } from '#basics/node/files/index.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { SchemaFile } from '../../model/payload.ts';
import type { FieldShape, ProtobufShapes } from './formats/protobuf.ts';

/** The standard import for custom options. protobufjs does not have it among its well-known types. */
const DESCRIPTOR = 'google/protobuf/descriptor.proto';

/** The types that the workspace's .proto files define. */
export interface Schemas {
  files: SchemaFile[];
  shapes: ProtobufShapes;
}

/**
 * Reads and writes the .proto files in a workspace folder. An import resolves to the file of that name in the folder,
 * or to one of Google's well-known types. A file that cannot be parsed is listed with a `problem`, and the other files
 * still work.
 */
export class SchemaFiles {
  readonly #dir: string;

  constructor(dir: string) {
    this.#dir = dir;
  }

  read(): Schemas {
    const names = this.#names();
    const files: SchemaFile[] = [];
    const shapes: ProtobufShapes = { messages: {}, enums: {} };
    for (const name of names) {
      try {
        const types = readProto(name, shapes, (path) => {
          const file = basename(path);
          if (!names.includes(file)) throw new Error(`it imports ${path}, which is not in the workspace`);
          return { file, bytes: readLimited(join(this.#dir, file), SMALL_FILE, file) };
        });
        files.push({ name, types, problem: null });
      } catch (error) {
        files.push({ name, types: [], problem: error instanceof Error ? error.message : String(error) });
      }
    }
    return { files, shapes };
  }

  write(name: string, text: string): void {
    mkdirSync(this.#dir, { recursive: true });
    replaceFile(join(this.#dir, basename(name)), text);
  }

  remove(name: string): void {
    rmSync(join(this.#dir, basename(name)), { force: true });
  }

  #names(): string[] {
    try {
      return readdirSync(this.#dir)
        .filter((name) => name.endsWith('.proto'))
        .toSorted();
    } catch {
      return [];
    }
  }
}

/**
 * Adds the types of a file and its imports to `shapes`. Returns the message types that the file defines itself. For a
 * syntax error, throws with its line number.
 *
 * @param find returns the file that a path names; throws if there is none
 */
export function readProto(
  name: string,
  shapes: ProtobufShapes,
  find: (path: string) => { file: string; bytes: Uint8Array },
): string[] {
  const root = new protobuf.Root();
  const seen = new Set<string>();
  const types: string[] = [];
  const add = (path: string): void => {
    const common: unknown = path === DESCRIPTOR ? descriptor : protobuf.common.get(path);
    const { file, bytes } = isNamespace(common) ? { file: path, bytes: new Uint8Array() } : find(path);
    if (seen.has(file)) return;
    seen.add(file);
    if (isNamespace(common)) {
      root.addJSON(common.nested);
      return;
    }
    const read = protobuf.parse(fileText(file, bytes), root, { keepCase: true });
    const { imports = [], weakImports = [] } = read;
    // Collect the type names only from the first file, before its imports are added.
    if (seen.size === 1) visit(root, (member) => member instanceof protobuf.Type && types.push(nameOf(member)));
    for (const imported of [...imports, ...weakImports]) add(imported);
  };
  add(name);
  root.resolveAll();
  visit(root, (member) => collect(member, shapes));
  return types.toSorted();
}

function isNamespace(common: unknown): common is { nested: Record<string, protobuf.AnyNestedObject> } {
  return typeof common === 'object' && common !== null && 'nested' in common;
}

function visit(space: protobuf.NamespaceBase, see: (member: protobuf.ReflectionObject) => unknown): void {
  for (const member of space.nestedArray) {
    see(member);
    if (member instanceof protobuf.Namespace) visit(member, see);
  }
}

function collect(member: protobuf.ReflectionObject, shapes: ProtobufShapes): void {
  if (member instanceof protobuf.Enum) {
    shapes.enums[nameOf(member)] = Object.fromEntries(
      Object.entries(member.values).map(([word, value]) => [value, word]),
    );
  }
  if (!(member instanceof protobuf.Type)) return;
  shapes.messages[nameOf(member)] = {
    name: nameOf(member),
    fields: Object.fromEntries(member.fieldsArray.map((field) => [field.id, shapeOf(field)])),
  };
}

function nameOf(member: protobuf.ReflectionObject): string {
  return member.fullName.replace(/^\./, '');
}

function shapeOf(field: protobuf.Field): FieldShape {
  return {
    name: field.name,
    jsonName: field.jsonName,
    repeated: field.repeated,
    isRequired: field.required,
    isGroup: field.delimited,
    isPacked: field.repeated && field.packed,
    ...(field.resolvedType instanceof protobuf.Enum && { values: { ...field.resolvedType.values } }),
    oneof: field.partOf?.name,
    type: field.type,
    of: field.resolvedType === null ? null : nameOf(field.resolvedType),
    mapKey: field instanceof protobuf.MapField ? field.keyType : null,
  };
}
