import { formatCountOf } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { natsFor } from '#features/codegen/model/nats-command.ts';
import { plainCommand } from '#features/codegen/model/shown-command.ts';
import type { Finding, Remedy } from './finding.ts';

export type Evidence = Finding['evidence'];

export const messages = (count: number): string => formatCountOf(count, 'message');

/** Formats a count: "1 message waits", "2 messages wait". */
export const waiting = (count: number): string => formatCountOf(count, 'message waits', 'messages wait');

/** Formats a duration from a configuration, given in nanoseconds. */
export const duration = (nanos: number | undefined): string => formatDuration(nanosFromWire(nanos ?? 0));

/** Formats a past time: `26 min 02 s ago (2026-12-24T18:00:00Z)`. */
export function ago(at: number | null, now: number, never = 'unknown'): string {
  return at === null ? never : `${formatUptime(now - at)} ago (${moment(at)})`;
}

export function moment(at: number): string {
  return `${new Date(at).toISOString().slice(0, 19)}Z`;
}

/** Creates a remedy that is only a text, without a button or a command. */
export const advice = (text: string): Remedy => ({ text, command: null });

/** A remedy with a Jetlab command and its `nats` equivalent. Each argument becomes one shell word. */
export function command(text: string, ...words: readonly string[]): Remedy {
  const likeOption = words.find((word) => /^-[^-]/.test(word));
  if (likeOption !== undefined)
    return advice(`${text}. A command line takes ${likeOption} for an option, so use the window`);
  return { text, command: plainCommand(...words), nats: natsFor(words), words: [...words] };
}

/** The arguments of a remedy's command; empty without one. */
export const wordsOf = ({ words = [] }: Remedy): string[] => words;

/** Adds a window action to a remedy. The remedy's commands, if any, stay as they are. */
export function action(id: string, on: Record<string, string>, remedy: Remedy): Remedy {
  return { ...remedy, action: { id, on } };
}

/** The remedy that diagnoses a stream, or one of its consumers. */
export function diagnosis(text: string, stream: string, consumer?: string): Remedy {
  return consumer === undefined
    ? action('diagnosis.diagnose', { kind: 'stream', stream }, command(text, 'why', stream))
    : action('diagnosis.diagnose', { stream, consumer }, command(text, 'why', `${stream}/${consumer}`));
}

/** Parses a time of the server to milliseconds since the epoch; `null` for Go's zero time, which means never. */
export function timeOf(time: string | null | undefined): number | null {
  const at = Date.parse(time ?? '');
  return Number.isNaN(at) || at <= 0 ? null : at;
}

/** Turns a leading "The" in an asset's name into "the", for use inside a sentence. */
export function lower(who: string): string {
  return who.replace(/^The /, 'the ');
}

/** A stream's name for the start of a sentence: "ORDERS", or "The bucket settings". */
export function whoOf(stream: string, bucket: 'kv' | 'object' | null): string {
  return bucket === null ? stream : `The bucket ${stream.replace(/^(?:KV|OBJ)_/, '')}`;
}
