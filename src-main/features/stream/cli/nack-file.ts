import { natsError } from '#basics/errors/nats-errors.ts';
import { LinePositions } from '#basics/text/line-positions.ts';
import { parseYamlDocuments } from '#basics/yaml/parse-yaml.ts';
import { readNack } from '#features/codegen/model/config/read-nack.ts';

/**
 * Parses the text of a file that must hold one NACK resource of this kind.
 *
 * @throws JetlabError `invalid-config`
 */
export function parseNackFile(text: string, file: string, kind: 'stream' | 'consumer'): unknown {
  const documents = parseYamlDocuments(text);
  const [first] = documents.flatMap(({ errors }) => errors);
  const { line, column } = new LinePositions(text).at(first?.pos[0] ?? 0);
  const error = first && `${first.message} at line ${line}, column ${column}`.split(/:?\n/)[0];
  const resource = error === undefined && documents.length === 1 ? readNack(documents[0]?.toJS()) : null;
  if (resource?.kind === kind) return resource;
  const other = documents.length > 1 ? 'it has several documents' : 'it describes a resource of another kind';
  const found = error ?? (resource === null ? other : `it describes a ${resource.kind}`);
  throw natsError('invalid-config', { field: null, reason: `${file} is not one ${kind} of NACK: ${found}` });
}
