import { subjectMatches } from '#basics/subject/subject.ts';
import type { TemplateSources } from '#features/message/model/message-template.ts';
import { differences } from '../request/differences.ts';
import { ANY, Filler } from '../request/fill-in.ts';
import { hasParts, partAt, type Json } from '../request/json-value.ts';
import type { Variables } from '../request/request-file.ts';
import type { MockAnswer } from './mock-file.ts';

/** A request that a mock has received, with the parts that the `when` condition of an answer can test. */
export interface AskedMock {
  subject: string;
  /** Each header with its value, or with all its values. */
  headers: Readonly<Record<string, string | string[]>>;
  /** The payload as received. */
  text: string;
  /** The payload parsed as JSON, or its text if it is not JSON. */
  body: Json;
}

/**
 * Returns the index of the mock's first answer that matches the request and has not reached its `times` limit; -1 if
 * there is none.
 *
 * @param used how many times each answer was used
 */
export function chooseAnswer(answers: readonly MockAnswer[], asked: AskedMock, used: readonly number[]): number {
  return answers.findIndex(
    ({ when, times }, i) => (used[i] ?? 0) < (times ?? Infinity) && (when === undefined || fits(when, asked)),
  );
}

/**
 * Whether an answer that tests fields of the body was passed over because the request body is not JSON. Only the
 * answers before `chosen` are considered, or all answers if none was chosen. If the chosen answer tests the body
 * itself, the mock expects such a body, and the result is `false`.
 */
export function skipsFields(answers: readonly MockAnswer[], asked: AskedMock, chosen: number): boolean {
  if (answers[chosen]?.when?.body !== undefined) return false;
  const before = chosen < 0 ? answers : answers.slice(0, chosen);
  return (
    asked.text !== '' &&
    asked.body === asked.text &&
    before.some(({ when }) => hasParts(when?.body) && fits({ ...when, body: undefined }, asked))
  );
}

/** Fills in the template fields in a mock's variables once. A variable can refer to the variables defined before it. */
export function filledVariables(written: Variables, sources: TemplateSources) {
  const variables: Variables = {};
  const problems: { name: string; text: string }[] = [];
  for (const [name, value] of Object.entries(written)) {
    const filler = new Filler(variables, sources);
    variables[name] = filler.value(value);
    problems.push(...filler.problems.map((text) => ({ name, text })));
  }
  return { variables, problems };
}

/** Returns the answer with the variables of the mock filled into its condition. */
export function withFilledCondition(answer: MockAnswer, filler: Filler): MockAnswer {
  if (answer.when === undefined) return answer;
  const { subject, headers, body } = answer.when;
  const when = {
    headers: filler.fields(headers, (value) => filler.text(value)),
    ...(subject !== undefined && { subject: filler.text(subject) }),
    ...(body !== undefined && { body: filler.expected(body) }),
  };
  return { ...answer, when };
}

function fits({ subject, headers, body }: NonNullable<MockAnswer['when']>, asked: AskedMock): boolean {
  return (
    (subject === undefined || subjectMatches(asked.subject, subject)) &&
    Object.entries(headers).every(([name, value]) =>
      valuesOf(asked, name).some((one) => value === ANY || one === value),
    ) &&
    (body === undefined || body === asked.text || differences(body, asked.body).length === 0)
  );
}

/** All values of a header, whatever the letter case of its name. */
function valuesOf({ headers }: AskedMock, wanted: string): string[] {
  return Object.entries(headers).flatMap(([name, value]) => (name.toLowerCase() === wanted.toLowerCase() ? value : []));
}

/** The maximum number of fields in a request body that become variables, so that a huge body does not slow the mock. */
const MAX_FIELDS = 2_000;

/**
 * Returns the variables that a mock's answer can use from a request: `request.id`, `subject`, `subject.2`,
 * `headers.Trace`. If `answer` refers to a header in another letter case, or to a list item in the form
 * `request.items[0]`, the variable is also added under that name.
 */
export function variablesOf(asked: AskedMock, answer?: MockAnswer): Variables {
  const { subject, headers, body } = asked;
  const all: Variables = { subject };
  for (const [i, token] of subject.split('.').entries()) all[`subject.${i + 1}`] = token;
  for (const [name, value] of Object.entries(headers)) all[`headers.${name}`] = [value].flat()[0] ?? '';
  const written = JSON.stringify(answer ?? '');
  for (const [, name = ''] of written.matchAll(/\{\{\s*headers\.([^{}\s]+)/g)) {
    const [first] = valuesOf(asked, name);
    if (first !== undefined) all[`headers.${name}`] ??= first;
  }
  let left = MAX_FIELDS;
  const add = (path: string, value: Json): void => {
    if ((left -= 1) < 0) return;
    all[path] = value;
    if (!hasParts(value)) return;
    for (const [key, one] of Object.entries(value)) add(`${path}.${key}`, one);
  };
  add('request', body);
  for (const [, path = ''] of written.matchAll(/\{\{\s*(request[.[][^{}\s]+)/g)) {
    const part = partAt({ request: body }, path);
    if (part !== undefined) all[path] ??= part;
  }
  return all;
}
