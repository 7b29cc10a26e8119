import { formatDuration, nanos } from '#basics/text/duration.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';

/** The outcome in one sentence, as a prediction. */
export function formatOutcome(outcome: PublishOutcome): string {
  switch (outcome.at) {
    case 'stored':
      return formatStored(outcome);
    case 'duplicate':
      return `${outcome.stream} acks it as a duplicate of message ${outcome.seq}, and stores nothing.${caveatOf(outcome)}`;
    case 'refused':
      return `${outcome.stream} refuses it: ${outcome.text.trim()} (${outcome.code}).${outcome.isFatal ? ' Do not publish it: the stream would never take another message.' : ''}`;
    case 'staged':
      return `${outcome.stream} keeps it aside until the batch ${outcome.batch} ends.`;
    case 'unheard':
      return outcome.unless ? `Jetlab finds no stream for it.${caveatOf(outcome)}` : 'No stream stores it.';
    case 'unknown':
      return `Whether it is stored is unknown: ${outcome.because}.`;
  }
}

function formatStored(outcome: Extract<PublishOutcome, { at: 'stored' }>): string {
  const { subject, seq, value, ttl, maxAge, goneFor, republished, isAcked, deletes, unless } = outcome;
  const stream = outcome.edge === undefined ? outcome.stream : `${outcome.stream} of the edge ${outcome.edge}`;
  const caveat = caveatOf(outcome);
  const older = deletes === undefined ? '' : `. It deletes older messages for it (${deletes})`;
  if (goneFor === 'no-interest')
    return `${stream} acks it and deletes it at once, because no consumer wants it${older}.${caveat}`;
  if (goneFor === 'max-bytes')
    return `${stream} acks it and deletes it at once, because it is larger than max_bytes${older}.${caveat}`;
  return [
    unless === undefined
      ? `${stream} stores it as ${subject}`
      : `By its own settings, ${stream} would store it as ${subject}`,
    seq === null ? '' : `, message ${seq}`,
    value === null ? '' : `, and the counter becomes ${value}`,
    ttl === null ? '' : `, for at most ${formatDuration(nanos({ seconds: maxAge ?? ttl }))}`,
    maxAge === undefined ? '' : ' (max_age ends it before its TTL)',
    republished === null ? '' : `, and publishes a copy on ${republished}`,
    isAcked ? '' : '. It sends no ack',
    older,
    '.',
    caveat,
  ].join('');
}

function caveatOf({ unless }: { unless?: string[] | undefined }): string {
  return unless === undefined ? '' : ` Not checked: whether ${unless.join(', or ')}.`;
}
