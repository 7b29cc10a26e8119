import {
  jsonRules,
  type SchemaRule,
  type SchemaSource,
} from '#features/message/service/payload/schema/schema-registry.ts';
import { designSchemas } from '../model/payload-schemas.ts';
import { parseDesign } from '../model/text/parse.ts';
import type { DesignFiles } from './design-files.ts';

/**
 * Provides the payload schemas of all designs: the project's design first, then the most recently changed. Reads a
 * design again when it has changed.
 */
export function schemasOfDesigns(files: DesignFiles): SchemaSource {
  let byVersion = new Map<string, SchemaRule[]>();
  let all: SchemaRule[] = [];
  return () => {
    const designs = files.list().toSorted((a, b) => Number(files.isLinked(b.id)) - Number(files.isLinked(a.id)));
    const present = designs.map(({ id, version }) => [`${id} ${version}`, id] as const);
    if (present.map(([key]) => key).join() === [...byVersion.keys()].join()) return all;
    byVersion = new Map(present.map(([key, id]) => [key, byVersion.get(key) ?? rulesOf(files, id)]));
    return (all = [...byVersion.values()].flat());
  };
}

function rulesOf(files: DesignFiles, id: string): SchemaRule[] {
  const from = `the design ${id}`;
  // Only the project's design is expected to be whole. The others can be drafts, whose errors the Designer shows.
  const unread: SchemaRule[] = files.isLinked(id)
    ? [{ pattern: '>', from, kind: 'unread', reason: 'Jetlab cannot read it' }]
    : [];
  try {
    const { text } = files.read(id);
    // Skip a design without schemas before parsing it, because parsing a large design takes a second.
    if (!/\bschema["']?\s*:/.test(text)) return [];
    const { design } = parseDesign(text);
    return design === null ? unread : jsonRules(designSchemas(from, design));
  } catch {
    return unread;
  }
}
