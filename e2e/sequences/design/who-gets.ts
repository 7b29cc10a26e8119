import type { Design } from '#features/design/model/document.ts';

/* The oracle for edits of a design. It shares no code with the Designer. */

/** The values of the enum in the designs of these tests. Any other placeholder has the one value `k1`. */
const VALUES = ['eu', 'us'];

export function matches(subject: string, pattern: string): boolean {
  const source = pattern
    .split('.')
    .map((token) => ({ '*': '[^.]+', '>': '.+' })[token] ?? token.replaceAll(/\W/g, '\\$&'));
  return new RegExp(`^${source.join('\\.')}$`).test(subject);
}

export function messagesOf({ placeholders }: Design, subject: string): string[] {
  const valuesOf = (token: string) =>
    token.startsWith('{') ? (placeholders.find(({ name }) => `{${name}}` === token)?.values ?? ['k1']) : [token];
  return subject
    .split('.')
    .reduce((all, token) => all.flatMap((start) => valuesOf(token).map((value) => `${start}.${value}`)), [''])
    .map((message) => message.slice(1));
}

/** The streams, consumers, roles and services that get a message. */
export function recipientsOf(design: Design, message: string): string[] {
  const any = (patterns: readonly string[] = []) => patterns.some((pattern) => matches(message, pattern));
  const streams = design.streams.filter(({ subjects }) => any(subjects)).map(({ name }) => name);
  const consumers = design.consumers.filter(
    ({ stream, filter_subject: one, filter_subjects: many = one ? [one] : ['>'] }) =>
      streams.includes(stream) && any(many),
  );
  const roles = design.roles.flatMap((role) =>
    (['publish', 'subscribe'] as const).flatMap((verb) =>
      any(role[verb]?.allow ?? ['>']) && !any(role[verb]?.deny) ? `${role.name} may ${verb}` : [],
    ),
  );
  return [...streams, ...consumers.map(({ stream, durable_name }) => `${stream}/${durable_name}`), ...roles];
}

/**
 * For each subject of `design` by its purpose: its fields, and who gets its messages of each value of the enum.
 *
 * @param other the design to compare with. Values are not told apart if a subject has gained or lost some, or if a
 * message has several
 */
export function whoGets(design: Design, other: Design): Record<string, string[]> {
  const messagesIn = (one: Design, wanted: string | undefined) =>
    one.subjects.filter(({ purpose }) => purpose === wanted).flatMap(({ subject }) => messagesOf(one, subject));
  const valuesIn = (messages: string[]) =>
    VALUES.filter((value) => messages.some((message) => message.split('.').includes(value)));
  const hasValue = (message: string) => valuesIn([message]).length > 0;
  return Object.fromEntries(
    design.subjects.map(({ subject: _, rate: _rate, ...fields }) => {
      const messages = messagesIn(design, fields.purpose);
      const others = messagesIn(other, fields.purpose);
      const isTold =
        String(valuesIn(others)) === String(valuesIn(messages)) &&
        others.filter(hasValue).length === messages.filter(hasValue).length &&
        [...messages, ...others].every((message) => valuesIn([message]).length < 2);
      // A merge into the enum adds a value, whose messages the subject has not had before.
      const ofEnums = design.subjects
        .map(({ subject }) => messagesOf(design, subject))
        .filter((own) => own.some(hasValue))
        .flat();
      const isAdded = (message: string) =>
        isTold &&
        !hasValue(message) &&
        (others.every(hasValue) ||
          (messages.length > others.length && ofEnums.includes(message) && !others.includes(message)));
      const lines = messages
        .filter((message) => !isAdded(message))
        .map((message) => `${isTold ? valuesIn([message]).join() : ''}: ${recipientsOf(design, message).join()}`);
      return [fields.purpose, [JSON.stringify(fields), ...new Set(lines.toSorted())]];
    }),
  );
}

/** Whether two streams take one message. No server runs such a design, so its messages have no recipients. */
export function hasOverlap(design: Design): boolean {
  const streamsOnly = { ...design, consumers: [], roles: [] };
  return design.subjects.some(({ subject }) =>
    messagesOf(design, subject).some((message) => recipientsOf(streamsOnly, message).length > 1),
  );
}
