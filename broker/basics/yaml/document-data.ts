import { visit, type Document, type Scalar, type ToJSOptions } from 'yaml';
import { keyAsWritten, type MakeScalar } from './spelling.ts';

interface DataOptions extends ToJSOptions {
  /** By default, a scalar has the value that YAML gives it. */
  scalar?: MakeScalar | null;
  /** By default, `keyAsWritten`. */
  key?: (key: Scalar) => unknown;
}

/**
 * Converts a parsed document to data, with its keys as they are written and its aliases resolved.
 *
 * @throws ReferenceError for an unknown alias, or too many of them
 */
export function dataOf(document: Document, { scalar, key = keyAsWritten, ...options }: DataOptions): unknown {
  // Changing the scalars and restoring them is much faster than cloning the document.
  const originals: [Scalar, unknown][] = [];
  try {
    visit(document, {
      Scalar(role, node) {
        const { value, source = '', range } = node;
        if (role === 'key') node.value = key(node);
        else if (scalar) node.value = scalar(value, source, range?.[0] ?? 0);
        if (node.value !== value) originals.push([node, value]);
      },
    });
    return document.toJS(options);
  } finally {
    for (const [node, value] of originals) node.value = value;
  }
}
