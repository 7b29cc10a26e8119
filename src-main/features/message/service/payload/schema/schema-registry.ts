import { formatBytes } from '#basics/text/bytes.ts';
import type { JsonSchemas, SchemaField, SchemaVerdict } from '../../../model/payload-schema.ts';
import { sampleOfSchema } from '../../../model/schema-sample.ts';
import type { ProtobufShapes } from '../formats/protobuf.ts';
import { packingOf } from '../unpack.ts';
import { INEXACT, InexactNumber } from './decimal.ts';
import { DynamicReference, jsonChecker, type WholeSchema } from './json-schema.ts';
import { protobufChecker } from './protobuf-check.ts';
import { protobufFields } from './protobuf-fields.ts';
import { narrowestFor, widthOf, type SubjectRange } from './rule-choice.ts';
import { doubtOfSchema } from './schema-doubt.ts';
import { schemaFields } from './schema-fields.ts';

/**
 * Assigns a schema to the payloads on some subjects. `from` is the file that has the schema. A rule overrides those of
 * a later `source`.
 */
export type SchemaRule = SubjectRange & { from: string; source?: number } & (
    | { kind: 'json'; schemas: readonly WholeSchema[] }
    | { kind: 'protobuf'; type: string; shapes: ProtobufShapes }
    | { kind: 'unusable'; reason: string; isProtobuf?: boolean }
    // The file may have a schema for these subjects. Any other rule that is as narrow comes first.
    | { kind: 'unread'; reason: string }
  );

/** Returns the schema rules from some files. It returns the same array object until those files change. */
export type SchemaSource = () => readonly SchemaRule[];

const MAX_PROBLEMS = 10;
/** Larger payloads are not validated, because validation blocks the host. */
const MAX_BYTES = 8_388_608;
/**
 * The payload size limit for validating the rows of a message list. It is lower than `MAX_BYTES`, because a list
 * validates hundreds of messages at once.
 */
const MAX_BYTES_IN_LISTS = 262_144;

/**
 * Converts the JSON Schemas of one file to rules for the registry.
 *
 * @param location the URI of that file, and the files that it refers to
 */
export function jsonRules(
  { from, rules, unread = [], shared = {} }: JsonSchemas,
  location: Pick<WholeSchema, 'uri' | 'files' | 'numbers'> = { uri: 'file:///schema', files: {} },
): SchemaRule[] {
  const found = rules.map(({ schemas, ...range }): SchemaRule => ({
    ...range,
    from,
    kind: 'json',
    schemas: schemas.map((schema) => ({ schema, shared, ...location })),
  }));
  return [...found, ...unread.map((gap): SchemaRule => ({ ...gap, from, kind: 'unread' }))];
}

/**
 * Returns a getter for the current schemas. Each call of the getter checks every file for changes, so call it once per
 * batch of messages, not per message.
 */
export function schemasOf(sources: readonly SchemaSource[]): () => SchemaRegistry {
  let known: (readonly SchemaRule[])[] = [];
  let registry = new SchemaRegistry([]);
  return () => {
    const present = sources.map((source) => source());
    if (present.some((rules, i) => rules !== known[i]))
      registry = new SchemaRegistry(present.flatMap((rules, source) => rules.map((rule) => ({ ...rule, source }))));
    known = present;
    return registry;
  };
}

type Checker = ((payload: Uint8Array) => string[]) | { reason: string };

/**
 * Validates payloads against the schemas of their subjects. If several patterns match a subject, the narrowest wins;
 * among equally narrow ones, the first.
 */
export class SchemaRegistry {
  readonly rules: readonly SchemaRule[];
  readonly #doubts = new Map<SchemaRule, string | null>();
  readonly #checkers = new Map<SchemaRule, Checker>();

  constructor(rules: readonly SchemaRule[]) {
    this.rules = rules
      .map((rule) => ({ rule, width: widthOf(rule.pattern), isUnread: rule.kind === 'unread' }))
      .toSorted((a, b) => a.width - b.width || Number(a.isUnread) - Number(b.isUnread))
      .map(({ rule }) => rule);
  }

  ruleOf(subject: string): SchemaRule | null {
    return narrowestFor(subject, this.rules)[0] ?? null;
  }

  /** Validates a payload; `null` if its subject has no schema. */
  check(subject: string, payload: Uint8Array): SchemaVerdict | null {
    const [rule, ...others] = narrowestFor(subject, this.rules);
    // Do not validate the empty marker of a deleted key.
    if (rule === undefined || (payload.length === 0 && subject.startsWith('$KV.'))) return null;
    const verdict = this.#checkBy(rule, payload);
    const fits = verdict.problems.length === 0;
    const rivals = others
      .filter((other) => other.kind !== 'unread' && (fits ? other.source === rule.source : other.from === rule.from))
      .map((other) => this.#checkBy(other, payload));
    const rival = rivals.find(({ problems, unchecked }) => unchecked === null && fits !== (problems.length === 0));
    if (rival === undefined) {
      const open = fits && !verdict.doubt ? rivals.find(({ unchecked, doubt }) => unchecked ?? doubt) : undefined;
      if (open === undefined) return verdict;
      return { ...verdict, doubt: `the subject has a second schema in ${open.from}: ${open.unchecked ?? open.doubt}` };
    }
    const problems = [...verdict.problems, ...rival.problems].join('; ');
    const doubt = `the subject has a second schema in ${rival.from}, and the payload fits only one of them (${problems})`;
    return { ...verdict, problems: [], doubt };
  }

  #checkBy(rule: SchemaRule, payload: Uint8Array): SchemaVerdict {
    const verdict = { from: rule.from, type: rule.kind === 'protobuf' ? rule.type : null, problems: [] };
    if (rule.kind === 'unread') return { ...verdict, unchecked: rule.reason, isUnread: true };
    if (payload.length > MAX_BYTES) return { ...verdict, unchecked: `it is larger than ${formatBytes(MAX_BYTES)}` };
    if (packingOf(payload) !== 'none') return { ...verdict, unchecked: 'it is compressed' };
    try {
      const checker = this.#checkers.get(rule) ?? checkerOf(rule);
      this.#checkers.set(rule, checker);
      if (typeof checker !== 'function')
        return { ...verdict, unchecked: `the schema cannot be used, because ${checker.reason}` };
      const doubt = this.#doubtOf(rule);
      return {
        ...verdict,
        problems: checker(payload).slice(0, MAX_PROBLEMS),
        unchecked: null,
        ...(doubt && { doubt }),
      };
    } catch (error) {
      if (error instanceof InexactNumber) return { ...verdict, unchecked: INEXACT };
      if (error instanceof DynamicReference) return { ...verdict, unchecked: null, doubt: error.message };
      if (error instanceof RangeError) return { ...verdict, unchecked: 'it or its schema is nested too deeply' };
      this.#checkers.set(rule, { reason: error instanceof Error ? error.message : String(error) });
      return this.#checkBy(rule, payload);
    }
  }

  /**
   * Returns the `misfit` field for a row of a list: why the message does not match its schema. Returns an empty object
   * if no mismatch is found.
   */
  misfitOf(subject: string, payload: Uint8Array): { misfit?: string } {
    const problems = payload.length > MAX_BYTES_IN_LISTS ? [] : (this.check(subject, payload)?.problems ?? []);
    return problems.length === 0 ? {} : { misfit: problems.join('; ') };
  }

  /** Returns the fields of the subject's schema; none if it describes no object. */
  fieldsOf(subject: string): SchemaField[] {
    const rule = this.ruleOf(subject);
    if (rule?.kind === 'protobuf') return protobufFields(rule.type, rule.shapes);
    const [first] = rule?.kind === 'json' ? rule.schemas : [];
    return first === undefined ? [] : schemaFields(first);
  }

  /** Returns a payload made from the subject's JSON Schema; `null` if it has none. */
  sampleOf(subject: string): string | null {
    const rule = this.ruleOf(subject);
    const [first] = rule?.kind === 'json' ? rule.schemas : [];
    if (first === undefined) return null;
    const { schemas = {} } = (first.shared['components'] ?? {}) as { schemas?: object };
    return JSON.stringify(sampleOfSchema(first.schema, new Map(Object.entries(schemas))));
  }

  /** Adds the Protobuf types of the rules to the given types. */
  withShapes(shapes: ProtobufShapes): ProtobufShapes {
    const all = [shapes, ...new Set(this.rules.flatMap((rule) => (rule.kind === 'protobuf' ? [rule.shapes] : [])))];
    return {
      messages: Object.fromEntries(all.flatMap(({ messages }) => Object.entries(messages))),
      enums: Object.fromEntries(all.flatMap(({ enums }) => Object.entries(enums))),
    };
  }

  #doubtOf(rule: SchemaRule): string | null {
    if (rule.kind === 'json' && !this.#doubts.has(rule))
      this.#doubts.set(rule, rule.schemas.map(doubtOfSchema).find(Boolean) ?? null);
    return this.#doubts.get(rule) ?? null;
  }
}

/** Compiles a schema, and says why it cannot be used; `null` if it can. */
export function whyUnusable(rule: SchemaRule): string | null {
  try {
    const checker = checkerOf(rule);
    return typeof checker === 'function' ? null : checker.reason;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function checkerOf(rule: SchemaRule): Checker {
  if ('reason' in rule) return { reason: rule.reason };
  return rule.kind === 'json' ? jsonChecker(rule.schemas) : protobufChecker(rule.type, rule.shapes);
}
