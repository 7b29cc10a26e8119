import { readYamlFile, type ReadYaml, type Wrong } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { filledVariables, withFilledCondition } from '../../model/mock/choose-answer.ts';
import { MockAnswer, MockCondition, MockFile } from '../../model/mock/mock-file.ts';
import { unfillableFields } from '../../model/mock/unfillable-fields.ts';
import { unreachedAnswers } from '../../model/mock/unreached-answers.ts';
import { misleadingNames, wrongNames } from '../../model/mock/wrong-names.ts';
import { ANY, Filler, hasPartialAny, problemOfEscapedAny } from '../../model/request/fill-in.ts';
import { errorOfUnknown, type Unknown } from '../../model/request/ignored-fields.ts';
import { partAt } from '../../model/request/json-value.ts';
import { bodyUnderOtherName, indentedSection, nullBody, strayFields } from '../../model/request/misplaced-fields.ts';
import type { Variables } from '../../model/request/request-file.ts';
import { switchesOff } from '../../model/request/switch-fields.ts';
import { emptyObjects, paddedHeaders } from '../../model/request/weak-parts.ts';
import { nameFields } from '../name-fields.ts';
import { plainSecrets } from '../request/plain-secrets.ts';

const BODY_NAMES = ['payload', 'data', 'json', 'answer', 'reply', 'response', 'output', 'result', 'returns'];

const WHEN = {
  name: 'when',
  fields: Object.keys(MockCondition.shape),
  synonyms: [
    'if',
    'match',
    'condition',
    'given',
    'request',
    'where',
    'on',
    'only',
    'unless',
    'filter',
    'for',
    'case',
    'with',
    'upon',
    'whenever',
    'provided',
    'except',
    'guard',
    'criteria',
    'predicate',
    'trigger',
    'input',
  ],
  forCodes: 'error',
  otherWords: {
    queue: ['queuegroup', 'queuename'],
    times: ['once', 'twice', 'repeat', 'count', 'limit', 'uses', 'maxuses', 'maxcalls', 'maxtimes'],
  },
};

const ONLY_NULL = "The body is null in YAML, so only the payload null fits. For an empty one, write body: ''";

const SOURCES = { index: 0, now: 0, random: () => 0 };
/** With these sources, every generated field has another value than with `SOURCES`. */
const OTHER_SOURCES = { index: 1, now: 1_000, random: () => 0.999 };
const GENERATED =
  'A generated field such as {{uuid}} is no pattern, and gets one value at the start. For any value, write {{any}}';

function fillerOf(written: Variables, sources = SOURCES): Filler {
  return new Filler({ ...filledVariables(written, SOURCES).variables, any: ANY }, sources);
}

/** Returns a sentence for each `{{…}}` field that keeps an answer's condition from ever matching. */
function wrongFields(answer: MockAnswer, variables: Variables): string[] {
  const filler = fillerOf(variables);
  const { when } = withFilledCondition(answer, filler);
  const other = withFilledCondition(answer, fillerOf(variables, OTHER_SOURCES)).when;
  const hasHalfAny = when?.subject?.includes(ANY) === true || hasPartialAny(when);
  return [
    ...filler.problems.map((problem) => problem.replace(/\.$/, '')),
    ...[problemOfEscapedAny(when) ?? []].flat(),
    ...(JSON.stringify(when) === JSON.stringify(other) ? [] : [GENERATED]),
    ...(hasHalfAny ? [`${ANY} stands only for a whole value of a header or the body. In a subject, write *`] : []),
  ];
}

/** Names the answers, and the parts of answers, that are never sent. */
function neverSent({ subject, variables, answers }: MockFile): Wrong[] {
  const filler = fillerOf(variables);
  const filled = answers.map((answer) => withFilledCondition(answer, filler));
  return [
    ...unreachedAnswers(subject, filled).map(({ at, text }) => ({ path: ['answers', at], text })),
    ...answers.flatMap(({ silent, body, error, headers }, at) =>
      silent && (body !== undefined || error !== undefined || Object.keys(headers).length > 0)
        ? { path: ['answers', at, 'silent'], text: 'A silent answer sends no body, headers or error' }
        : [],
    ),
  ];
}

/** Finds the answers whose only `body` is in `when`, as after a slip of the indentation. */
function onlyConditions({ answers }: MockFile): Wrong[] {
  const text = "This body is a condition, and the answer is empty. If that is meant, give the answer body: ''";
  return answers.flatMap(({ when, silent, body, error, headers }, at) => {
    const isEmpty = !silent && body === undefined && error === undefined && Object.keys(headers).length === 0;
    return isEmpty && when?.body !== undefined ? { path: ['answers', at, 'when', 'body'], text } : [];
  });
}

/**
 * Reports the `{{…}}` fields that can never be filled in. An answer with such a field always turns into the error 400.
 */
function neverFilled(answers: readonly MockAnswer[], written: Variables, subject: string): Wrong[] {
  const { variables } = filledVariables(written, SOURCES);
  const filler = fillerOf(written);
  return answers.flatMap((answer, at) =>
    unfillableFields(withFilledCondition(answer, filler), variables, subject).map(({ field, text }) => ({
      path: ['answers', at, field],
      text,
    })),
  );
}

/** Whether a body has a field `error` in the form of an answer's own. */
function hasErrorIn(body: MockAnswer['body']): boolean {
  return ['code', 'description'].every((field) => partAt(body ?? null, `error.${field}`) !== undefined);
}

function errorOfField(field: Unknown): string | null {
  const { name, known } = field;
  if (known.includes('answers') && Object.hasOwn(MockAnswer.shape, name))
    return `The field ${name} belongs in an answer`;
  if (name === 'bodyFile') return 'A mock has no bodyFile. The nearest known name is body';
  if (name === 'encoding' && field.value === 'base64') return 'A mock sends only text and JSON, and decodes no Base64';
  if (name === 'probability' || name === 'chance' || switchesOff(field))
    return `Jetlab does not know the field ${name}. The nearest known name is when`;
  return errorOfUnknown(field, WHEN);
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
      ...filledVariables(variables, SOURCES).problems.map(({ name, text }) => ({
        path: ['variables', name],
        text: text.replace(/\.$/, ''),
      })),
      ...answers.flatMap((answer, i) =>
        wrongFields(answer, variables).map((text) => ({ path: ['answers', i, 'when'], text })),
      ),
      ...wrongNames({ subject, queue, answers }),
      ...neverFilled(answers, variables, subject),
      ...answers.flatMap(({ when, body }, i) => [
        ...(when === undefined ? indentedSection({ body }, ['answers', i], WHEN) : []),
        ...(body === undefined ? bodyUnderOtherName(unknown, ['answers', i], BODY_NAMES) : []),
      ]),
      ...unknown.flatMap((field) => {
        const text = errorOfField(field);
        return text === null ? [] : { path: field.path, text };
      }),
    ],
    (file) => [
      ...plainSecrets(file, []),
      ...neverSent(file),
      ...onlyConditions(file),
      ...file.answers.flatMap(({ when }, i) =>
        when?.body === null ? { path: ['answers', i, 'when', 'body'], text: ONLY_NULL } : [],
      ),
      ...misleadingNames(file),
      ...file.answers.flatMap((answer, i) => paddedHeaders(answer, ['answers', i])),
      ...file.answers.flatMap((answer, i) =>
        emptyObjects(withFilledCondition(answer, fillerOf(file.variables)).when?.body, ['answers', i, 'when', 'body']),
      ),
      ...file.answers.flatMap(({ body, headers, error }, i) => [
        ...(error === undefined && hasErrorIn(body)
          ? strayFields({ body }, ['answers', i], ['error'], 'beside it')
          : []),
        ...strayFields({ body }, ['answers', i], ['delay', 'times', 'silent'], 'beside it'),
        ...strayFields({ headers }, ['answers', i], ['delay', 'times', 'silent', 'body'], 'beside it'),
      ]),
      ...file.answers.flatMap(({ body }, i) => nullBody(body, ['answers', i])),
    ],
  );
  return nameFields('mock', read);
}
