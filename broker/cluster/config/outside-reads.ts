import { parseConf, type ConfNode } from '#basics/nats/server-config/parse-conf.ts';
import { additionsFor } from './additions.ts';

/**
 * The environment variables and files that nats-server reads because the user's added configuration lines name them.
 */
export interface OutsideReads {
  /** The names of environment variables. */
  variables: string[];
  /** The paths of files, as they are written. */
  files: string[];
}

/**
 * Matches the names of the fields whose value is a path: the certificates and keys in a `tls` block, and the
 * credentials file of a leaf node remote.
 */
const FILE_FIELD = /(?:_file|^creds|^credentials)$/i;

/** Finds the environment variables and files that the user's configuration lines name. */
export function outsideReadsOf(additions: string): OutsideReads {
  const [variables, files] = [new Set<string>(), new Set<string>()];
  const visit = (node: ConfNode, field: string): void => {
    if (node.kind === 'map') for (const { key, value } of node.entries) visit(value, key);
    else if (node.kind === 'list') for (const item of node.items) visit(item, field);
    else if (node.kind === 'text' && FILE_FIELD.test(field)) files.add(node.value);
    else if (node.kind === 'variable' && node.target === null) variables.add(node.name);
    else if (node.kind === 'variable' && node.target !== null) visit(node.target, field);
  };
  const file = parseConf(additionsFor(additions, 'n1'));
  if (!('offset' in file)) visit(file, '');
  return { variables: [...variables], files: [...files] };
}
