import { basename, extname } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';
import { isBase64 } from '#features/message/service/payload/is-base64.ts';
import {
  readYamlFile,
  type IsWritten,
  type ReadYaml,
  type Wrong,
} from '#platform/workspace/files/yaml/read-yaml-file.ts';
import type { UnknownField } from '#platform/workspace/files/yaml/unknown-fields.ts';
import { doubledHeaders } from '../../model/request/doubled-headers.ts';
import { ANY, hasPartialAny, problemOfEscapedAny } from '../../model/request/fill-in.ts';
import { errorOfUnknown } from '../../model/request/ignored-fields.ts';
import { textOf } from '../../model/request/json-value.ts';
import { bodyUnderOtherName, indentedSection, nullBody, strayFields } from '../../model/request/misplaced-fields.ts';
import { unsentOutcome } from '../../model/request/outcome.ts';
import {
  Expectation,
  RequestSequence,
  SingleRequest,
  type RequestFile,
  RequestStep,
  TIMEOUT_MS,
} from '../../model/request/request-file.ts';
import { errorOfSwitch } from '../../model/request/switch-fields.ts';
import {
  emptyLists,
  escapedFields,
  halfFields,
  nullTokens,
  paddedHeaders,
  weakExpectations,
} from '../../model/request/weak-parts.ts';
import { topFields } from '../file-kind.ts';
import { nameFields } from '../name-fields.ts';
import { bodyFileProblems, bodyFileRemarks } from './check-body-file.ts';
import { plainSecrets } from './plain-secrets.ts';

type Sequence = typeof RequestSequence._output;
type Single = typeof SingleRequest._output;

const IN_EXPECT = 'in expect. Otherwise add expect: {}';

const hasBody = ({ body, bodyFile }: RequestStep) => body !== undefined || bodyFile !== undefined;
const freePartsOf = ({ body, headers }: RequestStep) => ({ body, headers });

/** The fields of a body that have both the name and the form of an expectation. */
function expectationsIn(body: RequestStep['body']): string[] {
  return (['stored', 'keys', 'consumers'] as const).filter(
    (name) => Expectation.shape[name].safeParse(Object(body)[name]).data?.length,
  );
}

/** The fields of a body that have both the name and the form of a setting that its step lacks. */
function settingsIn({ body, timeout, options }: RequestStep): string[] {
  const inner = Object(body) as Record<string, unknown>;
  const hasTimeout =
    typeof inner['timeout'] === 'string' && RequestStep.shape.timeout.safeParse(inner['timeout']).success;
  const hasOptions = Object.keys(Object(inner['options'])).some(
    (name) => name in RequestStep.shape.options.unwrap().shape,
  );
  return [
    ...(hasTimeout && timeout === undefined ? ['timeout'] : []),
    ...(hasOptions && Object.keys(options).length === 0 ? ['options'] : []),
  ];
}

/**
 * Parses and checks the YAML of a request. If it has problems, lists them in the order of the text, and `file` is
 * `null`.
 *
 * @param folder the folder of the request file. If it is given, each `bodyFile` is checked too
 */
export function parseRequest(text: string, folder?: string): ReadYaml<RequestFile> {
  const problemsOf = (step: RequestStep & Partial<Single>, path: PropertyKey[], unknown: UnknownField[]): Wrong[] => [
    ...wrongIn(step, path),
    ...doubledHeaders(step, path),
    ...(step.expect === undefined
      ? indentedSection(
          { body: step.body, variables: step.variables, about: step.about, name: step.name },
          path,
          EXPECT,
        )
      : []),
    ...(step.expect === undefined ? strayFields(freePartsOf(step), path, expectationsIn(step.body), IN_EXPECT) : []),
    ...(hasBody(step) ? [] : bodyUnderOtherName(unknown, path, BODY_NAMES)),
    ...(folder === undefined ? [] : bodyFileProblems(folder, step, path)),
  ];
  const remarksOf = (
    step: RequestStep,
    path: PropertyKey[],
    variables: RequestFile['variables'],
    isWritten: IsWritten,
  ): Wrong[] => [
    ...emptyLists(step.expect, [...path, 'expect']).filter((list) => isWritten(list.path)),
    ...halfFields(step, path, variables),
    ...nullTokens(step, path, variables),
    ...escapedFields(step, path),
    ...paddedHeaders(step, path),
    ...(step.expect === undefined ? [] : weakExpectations(step.expect, [...path, 'expect'])),
    ...nullBody(step.body, path),
    ...strayFields({ body: step.body }, path, ['keep', 'how', 'bodyFile', ...settingsIn(step)], 'beside it'),
    ...strayFields({ headers: step.headers }, path, ['body', 'bodyFile', 'how', 'timeout'], 'beside it'),
    ...(step.expect === undefined ? strayFields(freePartsOf(step), path, EXPECT.fields, IN_EXPECT) : []),
    ...(folder === undefined ? [] : bodyFileRemarks(folder, step, path)),
  ];
  if (!text.includes('steps') || topFields(text)?.has('steps') !== true) {
    const read = readYamlFile<Single>(
      text,
      SingleRequest,
      (step, unknown) => [...problemsOf(step, [], unknown), ...wrongFields(unknown)],
      (file, isWritten) => [
        ...plainSecrets(file, []),
        ...remarksOf(file, [], { ...file.variables, ...file.keep }, isWritten),
      ],
    );
    if (read.file === null) return nameFields<RequestFile>('request', read);
    return { ...read, file: { ...headOf(read.file), steps: [read.file] } };
  }
  const read = readYamlFile<Sequence>(
    text,
    RequestSequence,
    ({ steps }, unknown) => [
      ...steps.flatMap((step, i) => problemsOf(step, ['steps', i], unknown)),
      ...wrongFields(unknown),
    ],
    (file, isWritten) => {
      const variables = {
        ...file.variables,
        ...Object.fromEntries(file.steps.flatMap(({ keep }) => Object.entries(keep))),
      };
      return [
        ...plainSecrets(file, []),
        ...file.steps.flatMap((step, i) => remarksOf(step, ['steps', i], variables, isWritten)),
      ];
    },
  );
  if (read.file === null) return nameFields<RequestFile>('request', read);
  return { ...read, file: { ...headOf(read.file), steps: read.file.steps } };
}

/** @throws JetlabError `project-file-invalid` */
export function requireValid(path: string, text: string): RequestFile {
  const { file, problems } = parseRequest(text);
  if (file === null) throw fileError('project-file-invalid', { file: path, problems });
  return file;
}

/**
 * Parses the requests of a run. A file with a mistake is returned as a failed run, so that the others are still sent.
 *
 * @param needs how many of the files must be valid
 * @throws JetlabError `project-file-invalid`, which names every faulty file
 */
export function parseRequests(texts: readonly { path: string; text: string }[], needs: 'one' | 'all') {
  const all = texts.map(({ path, text }) => ({ path, text, read: parseRequest(text) }));
  const valid = all.flatMap(({ read, ...source }) =>
    read.file === null ? [] : { ...source, file: read.file, remarks: read.remarks ?? [] },
  );
  const faulty = all.flatMap(({ path, read }) => (read.file === null ? { file: path, problems: read.problems } : []));
  const [first, ...others] = faulty;
  const error = first && fileError('project-file-invalid', { ...first, ...(others.length > 0 && { others }) });
  if (error && (needs === 'all' || valid.length === 0)) throw error;
  const unsent = faulty.map(({ file, problems }) => ({
    file,
    outcome: unsentOutcome(basename(file, extname(file)), problems, Date.now()),
  }));
  return { valid, unsent, error };
}

const BODY_NAMES = ['payload', 'data', 'json', 'message', 'content'];

const EXPECT = {
  name: 'expect',
  fields: Object.keys(Expectation.shape),
  synonyms: [
    'expected',
    'expectation',
    'assert',
    'assertions',
    'check',
    'should',
    'test',
    'then',
    'verify',
    'response',
    'result',
    'returns',
    'output',
    'want',
    'ensure',
    'equals',
    'maxLatency',
    'must',
    'validate',
    'matches',
    'contains',
    'outcome',
    'reply',
    'postconditions',
    'verification',
    'validation',
    'require',
    'receive',
    'await',
  ],
  otherWords: { timeout: ['wait'] },
};

function wrongFields(unknown: readonly UnknownField[]): Wrong[] {
  return unknown.flatMap((field) => {
    const isBesideSteps = field.known.includes('steps') && Object.hasOwn(RequestStep.shape, field.name);
    const text = isBesideSteps
      ? `The field ${field.name} belongs in a step`
      : (errorOfSwitch(field) ?? errorOfUnknown(field, EXPECT));
    return text === null ? [] : { path: field.path, text };
  });
}

function headOf({ name, about, variables }: Omit<Sequence, 'steps'>): Omit<RequestFile, 'steps'> {
  return { name: name ?? null, about: about ?? null, variables };
}

const YES_OR_NO = /^(?:true|false|yes|no|y|n|on|off|none|nil)$/i;

function wrongIn({ body, bodyFile, encoding, how, timeout, expect }: RequestStep, path: PropertyKey[]): Wrong[] {
  const wrong: Wrong[] = [];
  const addProblem = (field: string, text: string): void =>
    void wrong.push({ path: [...path, ...field.split('.')], text });
  if (body !== undefined && bodyFile !== undefined) addProblem('bodyFile', 'Write either body or bodyFile');
  if (encoding === 'base64' && bodyFile !== undefined)
    addProblem('encoding', 'Jetlab sends a bodyFile as it is, and does not decode it. Leave out encoding');
  // Reject a word such as "yes" or "no" given as a string. It would be matched as a substring of the refusal's reason,
  // and many reasons contain "no".
  if (typeof expect?.refused === 'string' && YES_OR_NO.test(expect.refused))
    addProblem('expect.refused', 'Write true or false without quotes, or a code, or more of the reason');
  if (YES_OR_NO.test(expect?.error ?? ''))
    addProblem(
      'expect.error',
      'Write the code of the error or a part of its text. Without the field, no error may come',
    );
  const escapedAny = problemOfEscapedAny(expect);
  if (escapedAny !== null) addProblem('expect', escapedAny);
  if (hasPartialAny(expect)) addProblem('expect', `${ANY} stands only for a whole value, not for a part of a text`);
  const names = [
    expect?.stream,
    expect?.error,
    expect?.refused,
    ...(expect?.stored ?? []).map(({ subject }) => subject),
    ...(expect?.keys ?? []).map(({ key }) => key),
  ];
  if (names.includes(ANY)) addProblem('expect', `${ANY} stands only in an answer, a body, a value or a header`);
  if (timeout !== undefined && (timeout < TIMEOUT_MS.shortest || timeout > TIMEOUT_MS.longest))
    addProblem('timeout', 'Write a timeout from 10ms to 2m');
  if (expect?.answers === 0 && (expect.eventually ?? 0) > TIMEOUT_MS.longest)
    addProblem('expect.eventually', 'Jetlab waits at most 2 min for an answer');
  // Reject invalid Base64: Node silently skips invalid characters, so the wrong payload would be sent.
  if (encoding === 'base64' && body !== undefined && !isBase64(textOf(body).replaceAll(/\s/g, '')))
    addProblem('body', 'With encoding: base64, the body must be Base64, without {{…}}');
  for (const field of ['answer', 'answers', 'error', 'headers'] as const) {
    if (expect?.[field] !== undefined && how !== 'request')
      addProblem(`expect.${field}`, 'Only a request has answers. Add how: request');
  }
  for (const field of ['stream', 'duplicate'] as const) {
    if (expect?.[field] !== undefined && how !== 'jetstream')
      addProblem(`expect.${field}`, 'Only a stream sends an ack. Leave out how');
  }
  if (expect?.within !== undefined && how === 'core')
    addProblem('expect.within', 'With how: core, no ack or answer comes that Jetlab could time');
  const excluded = [
    ...(expect?.refused ? (['stream', 'duplicate', 'answer', 'answers', 'error', 'headers'] as const) : []),
    ...(expect?.answers === 0 ? (['answer', 'error', 'headers', 'within'] as const) : []),
  ];
  for (const field of new Set(excluded)) {
    const beside = expect?.refused ? 'refused' : 'answers: 0';
    if (expect?.[field] !== undefined) addProblem(`expect.${field}`, `Jetlab cannot check ${field} beside ${beside}`);
  }
  for (const [i, { exists, value }] of (expect?.keys ?? []).entries()) {
    if (!exists && value !== undefined)
      wrong.push({ path: [...path, 'expect', 'keys', i, 'value'], text: 'A key that does not exist has no value' });
  }
  return wrong;
}
