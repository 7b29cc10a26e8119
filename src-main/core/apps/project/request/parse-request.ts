import { RequestSequence, SingleRequest, type RequestFile, type RequestStep } from '#domain/request/request-file.ts';
import { readYamlFile, type ReadYaml, type Wrong } from '../../../ground/workspace/files/yaml/read-yaml-file.ts';
import { plainSecrets } from './plain-secrets.ts';

type Sequence = typeof RequestSequence._output;
type Single = typeof SingleRequest._output;

/** Reads the YAML of a request. Problems are in the order of the text. If there are any, there is no request. */
export function parseRequest(text: string): ReadYaml<RequestFile> {
  if (!/^["']?steps["']?\s*:/m.test(text)) {
    const read = readYamlFile<Single>(
      text,
      SingleRequest,
      (step) => wrongIn(step, []),
      (file) => plainSecrets(file, []),
    );
    return read.file === null ? read : { ...read, file: { ...headOf(read.file), steps: [read.file] } };
  }
  const read = readYamlFile<Sequence>(
    text,
    RequestSequence,
    ({ steps }) => steps.flatMap((step, i) => wrongIn(step, ['steps', i])),
    (file) => plainSecrets(file, []),
  );
  return read.file === null ? read : { ...read, file: { ...headOf(read.file), steps: read.file.steps } };
}

function headOf({ name, about, variables }: Omit<Sequence, 'steps'>): Omit<RequestFile, 'steps'> {
  return { name: name ?? null, about: about ?? null, variables };
}

function wrongIn({ body, bodyFile, how, expect }: RequestStep, path: PropertyKey[]): Wrong[] {
  const wrong: Wrong[] = [];
  const say = (field: string, text: string): void => void wrong.push({ path: [...path, ...field.split('.')], text });
  if (body !== undefined && bodyFile !== undefined) say('bodyFile', 'Write either body or bodyFile');
  for (const field of ['answer', 'answers', 'error'] as const) {
    if (expect?.[field] !== undefined && how !== 'request')
      say(`expect.${field}`, 'Only a request has answers. Add how: request');
  }
  for (const field of ['stream', 'duplicate'] as const) {
    if (expect?.[field] !== undefined && how !== 'jetstream')
      say(`expect.${field}`, 'Only a stream sends an ack. Leave out how');
  }
  return wrong;
}
