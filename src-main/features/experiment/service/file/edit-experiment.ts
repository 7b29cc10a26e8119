import { isScalar, stringify } from '#domain/yaml/syntax-tree.ts';
import { parseTypedYaml } from '#domain/yaml/typed-yaml.ts';

/** A path into the file: `['steps', 2, 'within']`. */
export type FilePath = readonly (string | number)[];

/**
 * Changes, adds or removes one value in an experiment's text (`undefined` removes it). Keeps comments and order. If one
 * scalar replaces another, nothing else changes. Otherwise the spacing inside single-line lists and maps may change.
 *
 * @param value the new value in the form that it has in the file: `20s`, not 20000
 */
export function editExperiment(text: string, path: FilePath, value: unknown): string {
  const document = parseTypedYaml(text);
  const node = document.getIn(path, true);
  if (isScalar(node) && node.range && isPlain(value)) {
    const [from, to] = node.range;
    return text.slice(0, from) + stringify(value).trimEnd() + text.slice(to);
  }
  if (value === undefined) document.deleteIn(path);
  else document.setIn(path, document.createNode(value));
  return document.toString({ lineWidth: 120 });
}

function isPlain(value: unknown): boolean {
  return (
    typeof value === 'number' || typeof value === 'boolean' || (typeof value === 'string' && !value.includes('\n'))
  );
}
