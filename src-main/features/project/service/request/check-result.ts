import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { describeAckAsReply, UNCONFIRMED_ACK } from '#features/message/model/ack-remark.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { NO_REPLY } from '#features/message/service/publish/publish-one.ts';
import { SERVICE_ERROR_CODE } from '#features/message/service/service-error.ts';
import { FALLBACK_HEADER } from '../../model/mock/who-answered.ts';
import { compareBody, headerDifferences } from '../../model/request/differences.ts';
import { apiErrorIn, hasErrorField, type ApiError } from '../../model/request/error-in-body.ts';
import { ANY } from '../../model/request/fill-in.ts';
import { jsonOr, partAt, textOf } from '../../model/request/json-value.ts';
import { cannotCheck, failed, held, judged, unchecked, type RequestCheck } from '../../model/request/outcome.ts';
import type { Expectation, RequestStep } from '../../model/request/request-file.ts';

type Expected = Partial<Expectation>;
type Replied = Extract<PublishResult, { at: 'replied' }>;

/**
 * The errors that mean that the message was not sent, or met an outage. They do not show whether it would be refused,
 * unlike the answer that no stream or service has its subject.
 */
const NOT_REACHED: ReadonlySet<string> = new Set([
  'invalid-config',
  'jetstream-unavailable',
  'no-server',
  'no-leader',
  'stream-offline',
]);

const NOBODY_HAS_SUBJECT: ReadonlySet<string> = new Set(['no-stream-listens', 'mapped-to-nowhere', 'no-responders']);

/** Matches a reason that means one of these errors. A word such as `message` is in those of real refusals too. */
const SAYS_NOT_REACHED = /\bnot?\b|answer|nobody|nowhere|leader|offline|available|mapp|subscribe/i;

const ACK_FIRST = 'the first answer is the ack of a stream, and only the first is compared';

const CUT_OFF = 'A server does not see the clients of a node that is cut off.';

const IS_ERROR = 'Whether the answer is an error';

const LIKE_AN_ACK = 'an answer has the form of a stream’s ack, and Jetlab cannot tell whether a stream has sent it';

interface Asked {
  how: RequestStep['how'];
  expect?: Expected | undefined;
}

/**
 * Checks the expectations of a step against the ack or the reply. A step without expectations only requires that the
 * message arrives.
 */
export function checksOf({ how, expect = {} }: Asked, result: PublishResult, answer: string | null): RequestCheck[] {
  const first = arrivalCheck(how, expect, result);
  const apiError = apiErrorIn(answer);
  if (apiError !== null && result.at === 'replied' && hasOnlyAcks(result) && expect.answer === undefined)
    return [streamRefusalCheck(expect, String(result.ackOf), apiError)];
  if (expect.answers === 0) return [first];
  // A step can expect the server's error with `error`, or as a part of `answer`.
  if (apiError !== null && expect.error === undefined && !hasErrorField(textOf(expect.answer ?? '')))
    return [failed('The answer is an error', `the server sent ${apiError.codes.join(' ')} ${apiError.description}`)];
  if (!first.isMet) return [first];
  const { duplicate, within } = expect;
  const checks = [first];
  if (result.at === 'acked' && duplicate !== undefined) {
    const [old, fresh] = ['The stream has the message id already', 'The message id is new to the stream'];
    const texts = duplicate ? ([old, fresh] as const) : ([fresh, old] as const);
    const isMet = result.ack.duplicate === duplicate;
    const found = `the ack has duplicate ${result.ack.duplicate}${isMet ? '' : `, and should have ${duplicate}`}`;
    checks.push(judged(isMet, texts, found));
  }
  if (result.at === 'acked' && duplicate === undefined && result.ack.duplicate) {
    const why = `${describeResult(result)}. Use a new id, or expect duplicate: true`;
    checks.push(failed('The stream did not store the message', why));
  }
  if (
    result.at === 'replied' &&
    hasOnlyAcks(result) &&
    isDuplicate(answer) &&
    !textOf(expect.answer ?? '').includes('"duplicate"')
  )
    checks.push(
      failed(
        'The stream did not store the message',
        'it has the message id already. Use a new id, or expect duplicate: true in answer',
      ),
    );
  if (result.at === 'replied') checks.push(...answerChecks(expect, result, answer));
  if (within !== undefined) {
    const [what, limit] = [how === 'request' ? 'The answer' : 'The ack', formatLength(within)];
    const texts = [`${what} comes within ${limit}`, `${what} took longer than ${limit}`] as const;
    const isOfStream = result.at === 'replied' && result.ackOf !== undefined && !hasOnlyAcks(result);
    checks.push(
      isOfStream && result.tookMs <= within
        ? unchecked(`Whether the service answers within ${limit}`, ACK_FIRST)
        : judged(result.tookMs <= within, texts, `it came after ${formatLength(result.tookMs)}`),
    );
  }
  return checks;
}

const isDuplicate = (ack: string | null): boolean => partAt(jsonOr(ack ?? ''), 'duplicate') === true;

/** Checks that the message was stored, answered or refused, as the step expects. */
function arrivalCheck(how: Asked['how'], expect: Expected, result: PublishResult): RequestCheck {
  const { refused = false, answers, stream, stored = [], keys = [], consumers = [] } = expect;
  const seen = describeResult(result);
  if (refused !== false) return refusalCheck(refused, result);
  if (answers === 0) return silenceCheck(result);
  if (how === 'request') return replyCheck(expect, result);
  if (how === 'core') {
    if (result.at === 'indeterminate') return cannotCheck('a server took the message', seen);
    if (result.at !== 'sent') return failed('No server took the message', seen);
    return stored.length + keys.length + consumers.length > 0
      ? held('A server takes the message', seen)
      : unchecked('Whether anybody got the message', 'a server took it, and Core NATS confirms nothing more');
  }
  if (result.at === 'indeterminate')
    return failed(`It is unknown whether ${stream ?? 'a stream'} stored the message`, seen);
  if (result.at !== 'acked' || (stream !== undefined && result.ack.stream !== stream))
    return failed(`${stream === undefined ? 'No stream acked' : `${stream} did not ack`} the message`, seen);
  if (result.ack.isUnconfirmed) return unchecked(`Whether ${result.ack.stream} stores the message`, UNCONFIRMED_ACK);
  const isStored = !result.ack.duplicate && !result.ack.isGone;
  return held(`${stream ?? 'A stream'} ${isStored ? 'stores' : 'acks'} the message`, seen);
}

function refusalCheck(refused: true | string, result: PublishResult): RequestCheck {
  const [reason, seen] = [refused === true ? '' : ` with “${refused}”`, describeResult(result)];
  if (result.at === 'indeterminate') return cannotCheck(`the message was refused${reason}`, seen);
  if (result.at === 'sent')
    return failed('No refusal came', `${seen}. With \`how: core\`, a stream does not report one`);
  if (result.at === 'replied' && result.error !== null)
    return failed('No server refused the message', `${seen}. For that, expect \`error\``);
  const isMet =
    result.at === 'refused' &&
    (refused === true ? !NOT_REACHED.has(result.error.code) : isReason(refused, result.error));
  if (!isMet && result.at === 'refused' && NOT_REACHED.has(result.error.code))
    return cannotCheck(`the message would be refused${reason}`, seen);
  return judged(isMet, [`The message is refused${reason}`, `The message was not refused${reason}`], seen);
}

/** Checks a request whose only reply is the refusal of a stream. */
function streamRefusalCheck(
  { refused = false, error, ...more }: Expected,
  stream: string,
  { codes, description }: ApiError,
) {
  const [expected, seen] = [refused || error, `${stream} sent ${codes.join(' ')} ${description}`];
  if (expected === undefined || more.answers || more.headers || more.within)
    return failed('A stream refused the message', seen);
  const reason = expected === true ? '' : ` with “${expected}”`;
  const isMet = expected === true || isError(expected, codes, description);
  return judged(isMet, [`The message is refused${reason}`, `The message was not refused${reason}`], seen);
}

/** Checks `answers: 0`. */
function silenceCheck(result: PublishResult): RequestCheck {
  const [silent, seen] = ['No service answers', describeResult(result)];
  if (result.at === 'replied' && mayHaveOnlyAcks(result)) return cannotCheck('a service answered', LIKE_AN_ACK);
  if (result.at === 'replied')
    return hasOnlyAcks(result)
      ? held(silent, 'only a stream acked')
      : failed(
          'A service answered, and none should',
          result.error === null ? `it came after ${formatLength(result.tookMs)}` : seen,
        );
  // A timeout proves that no service answered. A lost connection does not, because a reply could not have arrived.
  if (result.at === 'indeterminate')
    return result.reason === NO_REPLY ? held(silent, seen) : cannotCheck('a service answered', seen);
  const isUnheard = result.at === 'refused' && result.error.code === 'no-responders';
  return judged(isUnheard, [silent, 'The request was not sent'], seen);
}

function replyCheck({ answer, error }: Expected, result: PublishResult): RequestCheck {
  const seen = describeResult(result);
  if (result.at !== 'replied')
    return failed(
      result.at === 'indeterminate' && result.reason !== NO_REPLY ? 'The request got no answer' : 'No service answered',
      seen,
    );
  // A stream's ack does not count as a service's reply. If the step expects a specific body, a separate check compares
  // that.
  const takesAnyAnswer = answer === undefined || [ANY, '{}'].includes(textOf(answer));
  if (mayHaveOnlyAcks(result)) {
    return takesAnyAnswer
      ? cannotCheck('a service answered', `${LIKE_AN_ACK}. To accept it, expect its fields in answer`)
      : held('An answer comes', 'it has the form of a stream’s ack');
  }
  if (result.ackOf !== undefined && hasOnlyAcks(result)) {
    return takesAnyAnswer
      ? failed('The answer is not from a service', describeAckAsReply(result.ackOf))
      : held('A stream answers', `${result.ackOf} sent its ack`);
  }
  return judged(error !== undefined || result.error === null, ['A service answers', 'The answer is an error'], seen);
}

function hasOnlyAcks({ ackOf, others = 0, otherAcks = 0 }: Replied): boolean {
  return ackOf !== undefined && others === otherAcks;
}

/**
 * Whether the replies might all be stream acks: each reply is a confirmed ack or looks like one, and at least one of
 * them is unconfirmed.
 */
function mayHaveOnlyAcks({ ackOf, others = 0, otherAcks = 0, possibleAcks = 0 }: Replied): boolean {
  return possibleAcks > 0 && Number(ackOf !== undefined) + otherAcks + possibleAcks === 1 + others;
}

const isCode = (text: string): boolean => /^[-+]?\d+(?:\.\d+)?$/.test(text);

/**
 * Whether a refusal has the expected reason. A numeric reason must equal the server's error code; any other must occur
 * in the server's error description or, if there is none, in Jetlab's error message. A match within the subject or
 * another name in that message does not count.
 */
function isReason(
  expected: string,
  { code, message, details }: Extract<PublishResult, { at: 'refused' }>['error'],
): boolean {
  if (isCode(expected)) return message.includes(`(${expected})`) || String(details['serverCode']) === expected;
  // Reject an empty text, as from an empty variable, because it would match every message.
  if (expected === '') return false;
  const isUnheard = NOBODY_HAS_SUBJECT.has(code) || (NOT_REACHED.has(code) && code !== 'invalid-config');
  if (isUnheard && !SAYS_NOT_REACHED.test(expected)) return false;
  const { description, request, subject, to, stream } = details;
  if (typeof description === 'string')
    return description.includes(expected) || (message.includes(expected) && expected.includes(description));
  const names = [request, subject, to, stream].filter((name) => typeof name === 'string');
  return names
    .reduce((rest, name) => (name.includes(expected) ? rest.replace(name, '') : rest), message)
    .includes(expected);
}

/** Whether the expected error is a whole code, a part of the description, or a code followed by the description. */
function isError(expected: string, codes: readonly string[], description: string): boolean {
  if (codes.includes(expected)) return true;
  // An empty text, as from an empty variable, must not match every description.
  if (expected === '' || isCode(expected)) return false;
  // Ignore the description if it was only generated from the code, because the service sent none.
  const own = description === `error ${codes[0]}` ? '' : description;
  return (
    own.includes(expected) || (expected.includes(' ') && ` ${codes.join(' ')} ${description}`.includes(` ${expected}`))
  );
}

function answerChecks({ answer, answers, error, headers }: Expected, result: Replied, text: string | null) {
  const checks: RequestCheck[] = [];
  if (error !== undefined && result.ackOf !== undefined && apiErrorIn(text) === null)
    checks.push(cannotCheck(`the service refused with ${error}`, ACK_FIRST));
  else if (error !== undefined) {
    const { codes, description } = apiErrorIn(text) ?? errorInHeaders(result);
    const reported = [...codes, description].filter(Boolean).join(' ');
    const isMet = isError(error, codes, description ?? '');
    const wanted = error === '' ? 'an empty text' : error;
    const texts = [`The service refuses with ${wanted}`, `The service did not refuse with ${wanted}`] as const;
    const check = judged(isMet, texts, reported === '' ? 'it sent no error' : `it sent ${reported}`);
    const isFallback = isMet && result.headers.some(([name]) => name === FALLBACK_HEADER);
    const caveat = { text: `The error is not in the file of the mock: ${reported}`, hasCaveat: true };
    // A word such as NOT_FOUND or E12 can be meant as a code.
    const isOnlyInText = isMet && /^[A-Z\d_.-]+$/.test(error) && !codes.includes(error);
    const inText = { text: `The text of the error has ${error}, which is not its code: ${reported}`, hasCaveat: true };
    checks.push({ ...check, ...(isOnlyInText && inText), ...(isFallback && caveat) });
  }
  if (error === undefined && !textOf(answer ?? '').includes('"error"') && hasErrorField(text))
    checks.push(unchecked(IS_ERROR, 'it has a field error, and the step does not compare it'));
  if (error === undefined) checks.push(...errorSignChecks(headers ?? {}, result));
  if (answers !== undefined && result.possibleAcks)
    checks.push(cannotCheck(`the request got ${formatCountOf(answers, 'answer')}`, LIKE_AN_ACK));
  else if (answers !== undefined) {
    // Do not count stream acks as answers, unless all replies are acks. In that case, this code is reached only if the
    // step expects acks.
    const acks = hasOnlyAcks(result) ? 0 : Number(result.ackOf !== undefined) + (result.otherAcks ?? 0);
    const [came, wanted] = [1 + (result.others ?? 0) - acks, formatCountOf(answers, 'answer')];
    const seen = `${came} came${acks === 0 ? '' : `, beside ${acks === 1 ? 'the ack of a stream' : `${acks} stream acks`}`}`;
    checks.push(judged(came === answers, [`The request gets ${wanted}`, `The request did not get ${wanted}`], seen));
  }
  if (result.others) checks.push(...laterAnswerChecks({ answer, answers, error, headers }, result));
  for (const [name, expected] of Object.entries(headers ?? {})) {
    const wrong = headerDifferences(name, expected, result.headers, 'the answer');
    const texts = [`The header ${name} is as expected`, `The header ${name} is not as expected`] as const;
    checks.push(judged(wrong.length === 0, texts, wrong.join('; ') || 'it is equal'));
  }
  const compared = result.ackOf === undefined ? 'The answer' : `The first answer, the ack of ${result.ackOf},`;
  if (answer !== undefined) checks.push(compareBody(compared, answer, text));
  return checks;
}

/** Returns a service's error (ADR-32), or else the status of the answer. */
function errorInHeaders({ headers, error, status }: Replied) {
  if (error === null && status !== undefined) return { codes: [status.slice(0, 3)], description: status.slice(4) };
  const codes = headers.flatMap(([name, value]) => (name === SERVICE_ERROR_CODE ? value : []));
  return { codes: codes.slice(0, 1), description: error };
}

/**
 * Names the signs of an error that the services API does not define: a status, and its error headers in another letter
 * case. It depends on the client whether it treats them as an error.
 */
function errorSignChecks(expected: NonNullable<Expected['headers']>, { headers, status }: Replied): RequestCheck[] {
  if (status !== undefined) return [unchecked(IS_ERROR, `it has the status ${status}, which error can expect`)];
  const names = headers.map(([name]) => name).filter((name) => /^nats-service-error(?:-code)?$/i.test(name));
  const other = names.filter((name) => !/^Nats-Service-Error(?:-Code)?$/.test(name));
  return other.length === 0 || other.some((name) => Object.hasOwn(expected, name))
    ? []
    : [unchecked(IS_ERROR, `it has the header ${other[0]}, and clients look for Nats-Service-Error`)];
}

/**
 * Checks the answers after the first. Only their headers are known, so Jetlab can only tell whether they are errors. A
 * client takes the first answer, so an error in a later answer fails the step only if the step sets `answers`.
 */
function laterAnswerChecks(
  { answer, answers, error, headers }: Expected,
  { otherHeaders = [] }: Replied,
): RequestCheck[] {
  const codes = otherHeaders.flat().flatMap(([name, value]) => (name === SERVICE_ERROR_CODE ? value : []));
  const whether = 'Whether the later answers are as expected';
  if (error === undefined && codes.length > 0) {
    return answers === undefined
      ? [unchecked(whether, `only the first counts, and a later one is the error ${codes.join(', ')}`)]
      : [failed('A later answer is an error', `it has the code ${codes.join(', ')}`)];
  }
  const isCompared = answers !== undefined && [answer, error, headers].some((expected) => expected !== undefined);
  return isCompared ? [unchecked(whether, 'only the first is compared')] : [];
}

/** Describes the actual result of a publish as a clause for a check's text, such as "a service answered". */
function describeResult(result: PublishResult): string {
  switch (result.at) {
    case 'acked':
      return result.ack.duplicate
        ? `${result.ack.stream} has its message id already, in message ${result.ack.seq}`
        : `${result.ack.stream} stored it as message ${result.ack.seq}${result.ack.isGone ? ', and has deleted it already' : ''}`;
    case 'sent':
      return 'a server took it';
    case 'replied':
      if (hasOnlyAcks(result)) return `${result.ackOf} sent its ack`;
      return result.error === null ? 'a service answered' : `the service refused: ${withCode(result.error, result)}`;
    case 'refused':
      return result.error.code === 'no-responders' ? `${result.error.message} ${CUT_OFF}` : result.error.message;
    case 'indeterminate':
      return result.reason;
  }
}

/** Puts a service's error code before its description, unless the description is only that code. */
function withCode(description: string, { headers }: Replied): string {
  const [, code] = headers.find(([name]) => name === SERVICE_ERROR_CODE) ?? [];
  return code === undefined || description === `error ${code}` ? description : `${code} ${description}`;
}
