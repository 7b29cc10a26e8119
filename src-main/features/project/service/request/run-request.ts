import { Buffer } from 'node:buffer';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Host } from '#features/contracts.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { TemplateSources } from '#features/message/model/message-template.ts';
import { optionHeaders, type PublishDraft } from '#features/message/model/publish-draft.ts';
import { ANY, Filler, withoutFields, type FillProblem } from '../../model/request/fill-in.ts';
import { textOf, type Json } from '../../model/request/json-value.ts';
import {
  nullChecks,
  patternChecks,
  replacedChecks,
  textsAroundFields,
  unsentChecks,
} from '../../model/request/loose-values.ts';
import { failed, type RequestOutcome, type StepOutcome } from '../../model/request/outcome.ts';
import {
  EVENTUALLY_MS,
  TIMEOUT_MS,
  type Expectation,
  type RequestFile,
  type RequestStep,
  type Variables,
} from '../../model/request/request-file.ts';
import { valueToKeep } from '../../model/request/value-to-keep.ts';
import { findValue, type OutsideValues } from '../outside/outside-values.ts';
import { checksAfter, positionsOf } from './check-after.ts';
import { unfilledFields } from './check-body-file.ts';
import { encoded, schemaChecks, sentAnyway, tooLarge, type CheckByService } from './check-body.ts';
import { checksOf } from './check-result.ts';
import { doubtOfRefusal } from './check-unheard.ts';
import { SecretMask } from './mask-secrets.ts';
import { maskedStep } from './mask-step.ts';
import { textIn } from './payload-text.ts';
import { readBeside } from './request-files.ts';
import { byField, variablesOf, type VariableSources } from './request-variables.ts';

export interface RunOptions extends VariableSources {
  /** The host of the target that the request is sent to. */
  host: Host;
  name: string;
  /** The folder of the request file. The body files of its messages are relative to it. */
  folder: string;
  /**
   * Records where values from outside the project's folder were sent. Missing for remote servers: only saving a case
   * uses this record, and a case can be saved only from the lab.
   */
  outsideValues?: OutsideValues | undefined;
  /** The name of the environment, for the outcome. */
  environment?: string | undefined;
  checkByService?: CheckByService | undefined;
  /** Set during an experiment, where a lookup after the ack would wait for the whole outage, and so hide it. */
  skipsLookup?: boolean;
  /** Set during an experiment with a fault of a client link, which a direct connection would miss. */
  isByLink?: boolean;
}

const NOT_SENT = 'Jetlab cannot send the message';
const NOT_READ = 'Jetlab has not sent the message, because it cannot read what the step expects';
const RANDOM_EXPECTED =
  'A random field such as {{uuid}} has a new value at each place, so nothing can be expected of it. Put it into a variable, and use that.';

/** Sends the steps of a request one after the other, until one is not as expected. */
export async function runRequest(file: RequestFile, options: RunOptions): Promise<RequestOutcome> {
  const { variables, hidden, problems } = await variablesOf(file, options);
  const [at, startedAt] = [Date.now(), performance.now()];
  const kept: Variables = {};
  const steps: StepOutcome[] = [];
  const mask = new SecretMask(hidden.values());
  for (const [index, step] of file.steps.entries()) {
    const beganAt = performance.now();
    const outcome =
      problems.length > 0
        ? unfilled(unsent(step, step.subject), problems, options)
        : await runStep(step, variables, kept, { ...options, index, hidden });
    steps.push({ ...maskedStep(outcome, mask), tookMs: performance.now() - beganAt });
    if (outcome.checks.some(({ isMet }) => !isMet)) break;
  }
  const isMet = steps.length === file.steps.length && steps.every(({ checks }) => checks.every((check) => check.isMet));
  const { environment, name } = options;
  const tookMs = performance.now() - startedAt;
  const later = file.steps.slice(steps.length).map((step) => step.name ?? step.subject);
  options.kept?.replace(file.name ?? name, file, kept);
  const more = { ...(later.length > 0 && { unsent: later }), ...(environment !== undefined && { environment }) };
  return { name: file.name ?? name, at, tookMs, steps, isMet, ...more };
}

function unsent({ name, subject: writtenSubject }: RequestStep, subject: string): StepOutcome {
  const written = name === undefined && writtenSubject !== subject && { writtenSubject };
  return { name: name ?? subject, subject, ...written, result: null, answer: null, checks: [] };
}

async function runStep(
  step: RequestStep,
  variables: Variables,
  kept: Variables,
  options: StepOptions,
): Promise<StepOutcome> {
  const sources = { index: options.index, now: Date.now(), random: Math.random };
  const filler = new Filler({ ...variables, ...kept }, sources);
  const subject = filler.text(step.subject);
  const outcome = unsent(step, subject);
  const { expect } = step;
  let failure = NOT_SENT;
  try {
    const written = draftOf(step, subject, filler, options);
    const first = expect && { ...expect, ...filled(filler, firstOf(expect)) };
    if (filler.problems.length > 0) return unfilled(outcome, filler.unfilled, options);
    if (expect && hasRandomField(expect, { ...variables, ...kept, ...step.keep }, sources))
      return unfilled(outcome, [{ text: RANDOM_EXPECTED }], options);
    if ('any' in { ...variables, ...kept, ...step.keep } && JSON.stringify(expect ?? null).includes(ANY))
      return unfilled(
        outcome,
        [{ text: `In an expectation, ${ANY} matches anything. Rename the variable any.` }],
        options,
      );
    const { body, problems } = await encoded(options.host, filler.value(step.body ?? ''), subject, written.body);
    if (problems.length > 0)
      return withFailure(outcome, 'Jetlab cannot encode the body as Protobuf', problems.join('; '));
    const draft = { ...written, body };
    const refusal = await tooLarge(options.host, draft.body);
    if (refusal !== null) return withFailure(outcome, NOT_SENT, refusal);
    const known = { ...variables, ...kept };
    outcome.checks.push(
      ...nullChecks('the subject', step.subject, known),
      ...nullChecks('each header', [step.headers, step.options], known),
      ...nullChecks('each text of the body', textsAroundFields(step.body), known),
      ...unsentChecks(step, filler),
    );
    if (step.bodyFile !== undefined)
      outcome.checks.push(...unfilledFields(step.bodyFile, Buffer.from(written.body, 'base64')));
    // Skips the schema check for a step that expects a refusal, which may send an invalid body on purpose.
    if (!expect?.refused && expect?.error === undefined)
      outcome.checks.push(...(await schemaChecks(options.host, subject, draft.body, options.checkByService)));
    const early = expect && filledEarly(expect, { ...variables, ...kept }, step.keep, sources);
    failure = NOT_READ;
    const before = expect && (await positionsOf(options.host, { ...expect, ...early }));
    failure = NOT_SENT;
    recordOutsideValues(draft, options);
    if (options.hidden.size > 0) await options.host.call('request.hide', byField(options.hidden));
    // The ack of a stream must not change how long `answers: 0` waits for a service.
    const moreRepliesMs = expect?.answers === 0 ? draft.timeoutMs : (expect?.eventually ?? EVENTUALLY_MS);
    const counting = expect?.answers === undefined ? {} : { moreRepliesMs };
    const sentAt = performance.now();
    const result = await options.host.call('publish.send', {
      ...draft,
      isKept: false,
      skipsLookup: options.skipsLookup,
      isByLink: options.isByLink,
      ...counting,
    });
    const waitedMs =
      expect?.answers === undefined ? 0 : performance.now() - sentAt - (result.at === 'replied' ? result.tookMs : 0);
    outcome.checks = outcome.checks.map((check) => sentAnyway(check, result));
    outcome.answer = result.at === 'replied' ? textIn(result.payload) : null;
    // Drop the base64 payload if `answer` has the whole reply as text. Secrets can be found and masked only in the
    // text.
    outcome.result = result.at === 'replied' && outcome.answer !== null ? { ...result, payload: '' } : result;
    const doubt = expect?.refused === true ? await doubtOfRefusal(options.host, subject, result) : null;
    outcome.checks.push(...(doubt ? [doubt] : checksOf({ ...step, expect: first }, result, outcome.answer)));
    if (outcome.checks.some(({ isMet }) => !isMet)) return outcome;
    for (const [name, path] of Object.entries(step.keep)) {
      const found = valueToKeep(path, result, outcome.answer);
      if ('problem' in found) withFailure(outcome, `Jetlab cannot keep ${name}`, found.problem);
      else kept[name] = found.value;
    }
    if (expect && before && outcome.checks.every(({ isMet }) => isMet)) {
      const later = new Filler({ ...variables, ...kept }, sources);
      const after = { ...expect, ...filled(later, afterOf(expect)) };
      if (later.problems.length > 0) return unfilled(outcome, later.unfilled, options);
      outcome.checks.push(
        ...nullChecks(
          'each expected key and subject',
          [expect.keys.map(({ key }) => key), expect.stored.map((item) => item.subject)],
          { ...variables, ...kept },
        ),
        ...replacedChecks(step, known, kept),
        ...patternChecks(expect, { ...options.kept?.inEffect(variables), ...kept }, variables),
      );
      const ack = result.at === 'acked' && !result.ack.isUnconfirmed ? { ...result.ack, subject } : undefined;
      outcome.checks.push(...(await checksAfter(options.host, after, before, ack, waitedMs)));
    }
    return outcome;
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    return withFailure(outcome, failure, toErrorData(error, 'request').message);
  }
}

interface StepOptions extends RunOptions {
  index: number;
  /** The values of the environment variables and secrets that must be masked, keyed by their source. */
  hidden: ReadonlyMap<string, string>;
}

function recordOutsideValues(draft: PublishDraft, { hidden, outsideValues, name }: StepOptions): void {
  if (outsideValues === undefined || hidden.size === 0) return;
  const message = {
    subject: draft.subject,
    headers: [...draft.headers, ...optionHeaders(draft.options)],
    body: Buffer.from(draft.body, 'base64').toString('utf8'),
  };
  const hasSecretSubject = [...hidden.values()].some((value) => value !== '' && draft.subject.includes(value));
  for (const [source, value] of hidden) {
    const location = findValue(value, message);
    if (location === null) continue;
    const subjects = hasSecretSubject ? null : location.subjects;
    outsideValues.add({ source, usedBy: `the request ${name}`, subjects, parts: location.parts });
  }
}

function withFailure(outcome: StepOutcome, text: string, found: string): StepOutcome {
  outcome.checks.push(failed(text, found));
  return outcome;
}

function unfilled(outcome: StepOutcome, problems: readonly FillProblem[], { kept }: RunOptions): StepOutcome {
  const explained = problems.map((problem) => kept?.explain(problem) ?? problem.text);
  return withFailure(outcome, 'Jetlab cannot fill in a field', explained.join(' '));
}

/** The expectations that are compared with the ack or the reply. */
function firstOf({ stream, refused, answer, error, headers }: Expectation) {
  return { stream, refused, answer, error, headers };
}

/** Picks the expectations that are checked after the response, and that can therefore use values from the reply. */
function afterOf({ stored, keys, consumers }: Expectation) {
  return { stored, keys, consumers };
}

/**
 * Fills in the template fields of the expectations before the message is sent, so that the positions of their streams,
 * consumers and keys can be read. Fields whose values come from the reply stay unfilled.
 */
function filledEarly(expect: Expectation, variables: Variables, keep: RequestStep['keep'], sources: TemplateSources) {
  // Leave out the variables that this step's `keep` overwrites, because their old values would select the wrong KV key.
  const lasting = Object.fromEntries(Object.entries(variables).filter(([name]) => !Object.hasOwn(keep, name)));
  return {
    ...filled(new Filler(variables, sources), afterOf(expect)),
    ...filled(new Filler(lasting, sources), { keys: expect.keys }),
  };
}

/** Whether filling in an expectation draws a random number. No message can have that value, except by chance. */
function hasRandomField(expect: Expectation, variables: Variables, sources: TemplateSources): boolean {
  let isRandom = false;
  const random = (): number => {
    isRandom = true;
    return 0;
  };
  filled(new Filler(variables, { ...sources, random }), { ...firstOf(expect), ...afterOf(expect) });
  return isRandom;
}

const BODIES = new Set(['answer', 'body', 'value']);
const NAMES = new Set(['stream', 'subject', 'bucket', 'key', 'consumer']);

function filled<T extends object>(filler: Filler, values: T): T {
  // A variable keeps its JSON type only inside the fields named in `BODIES`. In any other field it becomes a string.
  const fill = (value: unknown, name: string): unknown => {
    if (BODIES.has(name)) return filler.expected(value as Json);
    if (typeof value === 'string' && NAMES.has(name)) return filler.name(value);
    if (typeof value === 'string') return value === ANY ? value : filler.text(value);
    if (Array.isArray(value)) return value.map((item) => fill(item, ''));
    if (typeof value !== 'object' || value === null) return value;
    if (name === 'headers') return filler.fields({ ...value }, (item) => fill(item, ''));
    const given = Object.entries(value).filter(([, item]) => item !== undefined);
    return Object.fromEntries(given.map(([key, item]) => [key, fill(item, key)]));
  };
  return fill(values, '') as T;
}

/**
 * Builds the message of a step, with all `{{…}}` fields filled in. Any `{{…}}` that remains in the values is escaped or
 * encoded, so that publishing does not fill it in a second time.
 */
function draftOf(step: RequestStep, subject: string, filler: Filler, { folder }: RunOptions): PublishDraft {
  const { how, timeout, expect, options, headers, bodyFile } = step;
  // Extend the default timeout to `expect.within`, so that a late reply that the step still allows is received.
  const forAnswer = timeout ?? Math.min(Math.max(TIMEOUT_MS.usual, Math.ceil(expect?.within ?? 0)), TIMEOUT_MS.longest);
  const forSilence = expect?.answers === 0 ? Math.ceil(expect.eventually ?? 0) : 0;
  const timeoutMs = Math.round(Math.max(forAnswer, forSilence));
  const plain = (text: string): string => withoutFields(filler.text(text));
  const bytes = bodyFile === undefined ? bodyOf(step, filler) : readBeside(folder, filler.text(bodyFile));
  const written = Object.entries(headers).flatMap(([name, values]) =>
    [values].flat().map((value): [string, string] => [plain(name), plain(value)]),
  );
  const asked: PublishDraft['options'] = {
    ...EMPTY_DRAFT.options,
    ...Object.fromEntries(
      Object.entries(options).map(([name, value]) => [name, typeof value === 'string' ? plain(value) : value]),
    ),
    expectedLastSequence: filler.sequence(options.expectedLastSequence ?? null),
    expectedLastSubjectSequence: filler.sequence(options.expectedLastSubjectSequence ?? null),
  };
  // A draft's options apply only to a JetStream publish, as in the Publish form. In a request file they always apply,
  // so for any other publish, send them as headers.
  const isJetStream = how === 'jetstream';
  return {
    ...EMPTY_DRAFT,
    how,
    timeoutMs,
    subject: withoutFields(subject),
    headers: isJetStream ? written : [...written, ...optionHeaders(asked)],
    body: bytes.toString('base64'),
    encoding: 'base64',
    options: isJetStream ? asked : EMPTY_DRAFT.options,
  };
}

function bodyOf({ body = '', encoding }: RequestStep, filler: Filler): Buffer {
  return encoding === 'base64' ? Buffer.from(textOf(body), 'base64') : Buffer.from(filler.body(body));
}
