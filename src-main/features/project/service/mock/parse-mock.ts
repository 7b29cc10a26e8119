import { readYamlFile, type ReadYaml } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { MockCondition, MockFile } from '../../model/mock/mock-file.ts';
import { errorOfUnknown } from '../../model/request/ignored-fields.ts';
import { bodyUnderOtherName, indentedSection } from '../../model/request/misplaced-fields.ts';
import { nameFields } from '../name-fields.ts';
import { plainSecrets } from '../request/plain-secrets.ts';

const BODY_NAMES = ['payload', 'data', 'json', 'answer', 'reply', 'response'];

const WHEN = {
  name: 'when',
  fields: Object.keys(MockCondition.shape),
  synonyms: ['if', 'match', 'condition', 'given', 'request', 'where', 'on', 'only', 'unless', 'filter'],
};

/** Reads the YAML of a mock. Problems are in the order of the text. */
export function parseMock(text: string): ReadYaml<MockFile> {
  const read = readYamlFile<MockFile>(
    text,
    MockFile,
    ({ answers }, unknown) => [
      ...answers.flatMap(({ when, body }, i) => [
        ...(when === undefined ? indentedSection({ body }, ['answers', i], WHEN) : []),
        ...(body === undefined ? bodyUnderOtherName(unknown, ['answers', i], BODY_NAMES) : []),
      ]),
      ...unknown.flatMap((field) => {
        const text = errorOfUnknown(field, WHEN);
        return text === null ? [] : { path: field.path, text };
      }),
    ],
    (file) => plainSecrets(file, []),
  );
  return nameFields('mock', read);
}
