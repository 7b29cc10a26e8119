import { formatCountOf } from '#basics/text/count.ts';
import type { Host } from '#features/contracts.ts';
import type { WholeMessage } from '#features/message/model/message.ts';
import { compareBody, headerDifferences } from '../../model/request/differences.ts';
import { cannotCheck, failed, held, type RequestCheck } from '../../model/request/outcome.ts';
import type { Expectation } from '../../model/request/request-file.ts';
import { textIn } from './payload-text.ts';
import type { Waits } from './step-waits.ts';
import { deletedAfter, isOtherStream, messagesIn, streamPosition, type StreamPosition } from './stream-since.ts';

type Stored = Expectation['stored'][number];

/** Describes a `stored` expectation as a clause, for use in a "cannot check" result. */
export const whetherStored = ({ stream, subject, body, headers }: Stored): string =>
  `${stream} got ${body === undefined && headers === undefined ? 'a' : 'the expected'} message on ${subject}`;

/** Waits until the newest message that a subject has got since `before` is as expected. */
export async function checkStored(
  host: Host,
  wanted: Stored,
  before: StreamPosition,
  waits: Waits,
): Promise<RequestCheck> {
  const { stream, subject } = wanted;
  let newest: WholeMessage | undefined;
  const look = async () => {
    const now = await streamPosition(host, stream);
    if (isOtherStream(before, now)) return null;
    const range = { stream, after: newest?.seq ?? before.last, last: now.last };
    for await (const message of messagesIn(host, range, subject)) if (!isMarker(message)) newest = message;
    return newest && compare(wanted, newest);
  };
  const check = await waits.until(look, (seen) => seen === null || seen?.isMet === true);
  if (check === null)
    return cannotCheck(
      whetherStored(wanted),
      'the stream was created again, or has lost its last sequences, or an outdated replica has answered',
    );
  if (check?.isMet) return check;
  // Check for deleted messages: the stream may have removed the expected one before Jetlab read it, as a work queue
  // does.
  const now = await streamPosition(host, stream);
  const deleted = await deletedAfter(host, stream, newest?.seq ?? before.last, now);
  if (deleted === 0)
    return check ?? failed(`${stream} got no message on ${subject}`, `none after sequence ${before.last}`);
  const seen = check === undefined ? 'it has none' : `the last one that Jetlab saw differs (${check.found})`;
  const lacks = `${now.isMirror ? 'skipped or' : 'already'} deleted ${formatCountOf(deleted, 'new message')}`;
  return cannotCheck(
    whetherStored(wanted),
    `${seen}, but the stream has ${lacks}. For a work queue, expect \`stream\` or \`consumers\``,
  );
}

/** Whether the message is a subject delete marker, which the server writes when a subject loses its last message. */
function isMarker({ headers }: WholeMessage): boolean {
  return headers.some(([name]) => name === 'Nats-Marker-Reason');
}

function compare({ stream, subject, body, headers }: Stored, message: WholeMessage): RequestCheck {
  const [what, seen] = [`The message of ${stream} on ${subject}`, `sequence ${message.seq}`];
  if (body === undefined && headers === undefined) return held(`${stream} gets a message on ${subject}`, seen);
  const ofBody =
    body === undefined ? held(`${what} is as expected`, seen) : compareBody(what, body, textIn(message.payload));
  const wrong = Object.entries(headers ?? {}).flatMap(([name, expected]) =>
    headerDifferences(name, expected, message.headers, 'the message').map((text) => `header ${name}: ${text}`),
  );
  if (wrong.length === 0) return ofBody;
  return failed(`${what} is not as expected`, [...wrong, ...(ofBody.isMet ? [] : [ofBody.found])].join('; '));
}
