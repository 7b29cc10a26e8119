import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { natsFor } from '#features/codegen/model/nats-command.ts';
import type { Refused } from '#features/message/model/publish-outcome.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, command } from '../format.ts';
import { stopsWhenFull } from '../full-mirror.ts';
import { risksOfEdit } from '../risks.ts';
import { neededBytes } from './capacity-checks.ts';
import type { Taken, TakenCase } from './case.ts';
import type { Arrival } from './header-checks.ts';

/** Returns the predicted refusal if it has one of these error codes; otherwise `null`. */
export function refusedWith({ outcome }: TakenCase, ...codes: readonly number[]): Refused | null {
  return outcome.at === 'refused' && codes.includes(outcome.code) ? outcome : null;
}

/** Returns the bytes that the published message needs in the store. */
export function neededFor(takenCase: TakenCase): number {
  return neededBytes(arrivalOf(takenCase));
}

/** The message as it reaches its stream: after the account's mapping and the stream's transform. */
export function arrivalOf(takenCase: TakenCase): Arrival {
  const mapped = takenCase.mapped?.find(({ stream }) => stream !== null)?.subject ?? takenCase.subject;
  return { ...takenCase, subject: subjectIn(takenCase.stream.config, mapped).subject, isInBatch: false };
}

export const NO_SIZE = 'its size was not given';

/** Formats the needed bytes, and says how they were determined. */
export function formatNeeded(takenCase: TakenCase): string {
  return `${formatBytes(neededFor(takenCase))}, ${takenCase.size === null ? 'the average of the stored ones' : 'with its subject'}`;
}

/** A remedy that edits the stream: with its form in the window, or with `field=value` arguments in a terminal. */
export function editStream({ config }: Pick<Taken, 'config'>, text: string, ...changes: string[]): Remedy {
  const { name, no_ack } = config;
  const words = ['stream', 'edit', name, ...changes];
  // Pass `no_ack=true` again, because `nats stream edit` would otherwise turn acks on.
  const kept = no_ack === true && !changes.includes('no_ack=false') ? ['no_ack=true'] : [];
  const reserves = changes.some((change) => change.startsWith('max_bytes='));
  const said = [
    reserves ? `${text}, if the servers can reserve that much` : text,
    ...risksOfEdit(config, changes),
  ].join('. ');
  return action('stream.edit', { stream: name }, { ...command(said, ...words), nats: natsFor([...words, ...kept]) });
}

/** Returns the remedy for a key-value bucket that refuses a new value of a key with a full history. */
export function replaceValueRemedies(stream: Pick<Taken, 'config'>): Remedy[] {
  if (bucketKindOf(stream.config) !== 'kv') return [];
  const text = 'Let a new value delete the oldest revision of its key, as in other buckets';
  return [editStream(stream, text, 'discard_new_per_subject=false')];
}

/**
 * Returns the remedy that raises the limit of a full stream. For a mirror or a stream with sources it proposes no
 * number, because the backlog at the origins could exceed any limit.
 *
 * @param changes the new value of each limit that is reached, such as `max_msgs=200`
 */
export function raiseLimit(stream: Pick<Taken, 'config'>, text: string, ...changes: string[]): Remedy {
  const limits = changes.map((change) => change.split('=')[0]).join(' and ');
  if (originsIn(stream.config).length === 0)
    return editStream(stream, changes.length > 1 ? `Raise ${limits}` : text, ...changes);
  const raise = `Raise ${limits} by more than it has yet to copy`;
  const then = stopsWhenFull(stream.config)
    ? '. If it has refused a message, it also needs a restart of its server'
    : '';
  return limits === 'max_msgs'
    ? editStream(stream, `${raise}, or remove the limit${then}`, 'max_msgs=-1')
    : action('stream.edit', { stream: stream.config.name }, advice(`${raise}${then}`));
}

type Filled = Pick<Taken, 'config'> & { state: { messages: number; bytes: number } };

/** Returns the changes that double `max_msgs` and `max_bytes`, for each that is more than half used. */
export function doubledTotals({ config: { max_msgs: most = -1, max_bytes: bytes = -1 }, state }: Filled): string[] {
  return [
    most > 0 && state.messages * 2 > most && `max_msgs=${most * 2}`,
    bytes > 0 && state.bytes * 2 > bytes && `max_bytes=${bytes * 2}`,
  ].filter((change) => change !== false);
}

/**
 * Returns the remedy that doubles one limit. It also doubles each total that the stream would then reach, because that
 * would refuse the message, or delete those of other subjects.
 */
export function doubleLimit({ config, state }: Filled, text: string, change: string): Remedy {
  const totals = doubledTotals({ config, state }).filter((total) => total.split('=')[0] !== change.split('=')[0]);
  // A stream that refuses messages can have a backlog at its origins.
  const edit = config.discard_new_per_subject === true ? raiseLimit : editStream;
  return edit({ config }, text, change, ...totals);
}
