import { hasWildcard } from '#basics/subject/subject.ts';
import { hasAny, type Filler } from './fill-in.ts';
import { hasParts, partAt, textOf, type Json } from './json-value.ts';
import { unchecked } from './outcome.ts';
import type { Expectation, RequestStep, Variables } from './request-file.ts';
import { emptyObjects, fieldsIn, nullFieldsIn } from './weak-parts.ts';

/** Returns a "not checked" for each field in `written` that becomes the text `null`. */
export function nullChecks(what: string, written: unknown, variables: Variables) {
  return nullFieldsIn(JSON.stringify(written), variables).map((name) =>
    unchecked(`Whether ${what} is the intended one`, `${name} is null`),
  );
}

/** The texts of a body, except JSON text and a lone field, where `null` can be meant. */
export function textsAroundFields(body: Json | undefined): string[] {
  if (hasParts(body)) return Object.values(body).flatMap(textsAroundFields);
  return typeof body === 'string' && !/^\{\{[^{}]*\}\}$|^\s*(?:\[|\{(?!\{))/.test(body) ? [body] : [];
}

const PADDED = /^\s|\s$/;

/** Returns a "not checked" for each option that sends no header, and each value that loses its blanks. */
export function unsentChecks({ options, headers }: RequestStep, filler: Filler) {
  const sent = (value: string | number | null | undefined): string => filler.text(String(value ?? ''));
  const empty = Object.entries(options).filter(([, value]) => sent(value).trim() === '');
  const padded = [
    ...Object.entries(options).filter(([, value]) => PADDED.test(sent(value))),
    // The parser names the blanks that a header has in the file.
    ...Object.entries(headers).filter(([, values]) => [values].flat().some((value) => PADDED.test(sent(value.trim())))),
  ];
  return [
    ...empty.map(([name]) => unchecked(`Whether the option ${name} has its effect`, 'it is empty')),
    ...padded.map(([name]) => unchecked(`Whether ${name} is the intended one`, 'the blanks around it are not sent')),
  ];
}

/**
 * Returns a "not checked" for each kept value that an expectation takes as a pattern, so that other values fit too.
 * In the other `variables`, a wildcard or `{{any}}` is meant as one, so only `{}` counts there.
 */
export function patternChecks({ answer, stored, keys }: Expectation, kept: Variables, variables: Variables) {
  const valuesIn = (written: unknown, among: Variables) =>
    fieldsIn(JSON.stringify(written)).map((name) => ({ name, value: partAt(among, name) ?? null }));
  const subjects = stored.map(({ subject }) => subject);
  const bodies = [answer, stored.map(({ body }) => body), keys.map(({ value }) => value)];
  return [
    ...valuesIn(subjects, kept).filter(({ value }) => hasWildcard(textOf(value))),
    ...valuesIn(bodies, kept).filter(({ value }) => hasAny(value)),
    ...valuesIn(bodies, { ...variables, ...kept }).filter(({ value }) => emptyObjects(value, []).length > 0),
  ].map(({ name, value }) => unchecked(`Whether it has the value of ${name}`, `${textOf(value)} fits others too`));
}

/**
 * Returns a "not checked" for each variable that a step sends, replaces with a part of the answer, and then expects.
 * Its author may mean the value that was sent.
 */
export function replacedChecks(step: RequestStep, before: Variables, kept: Variables) {
  const { subject, body, headers, expect } = step;
  const sent = fieldsIn(JSON.stringify([subject, body, headers]));
  const expected = new Set(fieldsIn(JSON.stringify([expect?.stored, expect?.keys, expect?.consumers])));
  return [...expected]
    .filter((name) => sent.includes(name))
    .flatMap((name) => {
      const [old, now] = [partAt(before, name), partAt(kept, name)];
      if (old === undefined || now === undefined || textOf(old) === textOf(now)) return [];
      return unchecked(
        `Whether it has the ${name} that was sent`,
        `keep has replaced it with ${textOf(now)}. Keep that under another name`,
      );
    });
}
