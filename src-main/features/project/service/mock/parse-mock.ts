import { readYamlFile, type ReadYaml } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { withFilledCondition } from '../../model/mock/choose-answer.ts';
import { MockCondition, MockFile, type MockAnswer } from '../../model/mock/mock-file.ts';
import { ANY, Filler } from '../../model/request/fill-in.ts';
import { errorOfUnknown } from '../../model/request/ignored-fields.ts';
import { bodyUnderOtherName, indentedSection } from '../../model/request/misplaced-fields.ts';
import type { Variables } from '../../model/request/request-file.ts';
import { nameFields } from '../name-fields.ts';
import { plainSecrets } from '../request/plain-secrets.ts';

const BODY_NAMES = ['payload', 'data', 'json', 'answer', 'reply', 'response'];

const WHEN = {
  name: 'when',
  fields: Object.keys(MockCondition.shape),
  synonyms: ['if', 'match', 'condition', 'given', 'request', 'where', 'on', 'only', 'unless', 'filter'],
};

/** Returns a sentence for each `{{…}}` in an answer's condition that has no value. Such a condition never fits. */
function unknownVariables(answer: MockAnswer, variables: Variables): string[] {
  const filler = new Filler({ ...variables, any: ANY }, { index: 0, now: 0, random: () => 0 });
  withFilledCondition(answer, filler);
  return filler.problems.map((problem) => problem.replace(/\.$/, ''));
}

/** Reads the YAML of a mock. Problems are in the order of the text. */
export function parseMock(text: string): ReadYaml<MockFile> {
  const read = readYamlFile<MockFile>(
    text,
    MockFile,
    ({ answers, variables, subject, queue }, unknown) => [
      ...Object.entries({ subject, queue }).flatMap(([field, value]) =>
        value?.includes('{{') ? { path: [field], text: `Jetlab fills in no {{…}} in the ${field} of a mock` } : [],
      ),
      ...answers.flatMap((answer, i) =>
        unknownVariables(answer, variables).map((text) => ({ path: ['answers', i, 'when'], text })),
      ),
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
