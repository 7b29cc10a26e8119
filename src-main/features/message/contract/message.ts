import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import {
  MessageDetail,
  MessagePage,
  SearchQuery,
  SearchState,
  StreamFacts,
  StreamSequence,
  SubjectFilter,
  WholeMessage,
} from '../model/message.ts';

const Stream = z.string().min(1).max(255);

const searchId = z.object({ id: z.string().max(64) });

export const message = {
  'message.facts': topic({ past: 'none', params: z.object({ stream: Stream }), value: StreamFacts.nullable() }),
  /**
   * Reads a page of messages from a sequence upwards (`newer`) or downwards (`older`). A short page does not mean that
   * the stream ends there; the page's `from` and `to` give the range that was searched.
   */
  'message.page': command({
    effect: 'read',
    input: z.object({
      stream: Stream,
      seq: StreamSequence,
      towards: z.enum(['newer', 'older']),
      filter: SubjectFilter,
      limit: z.number().int().min(1).max(500),
      columns: z.array(z.string().max(200)).max(8),
      /**
       * Whether rows include a `preview` of the payload. If not, `preview` is `null`, which halves the size of a page.
       */
      withPreview: z.boolean(),
    }),
    output: MessagePage,
  }),
  /**
   * Reads complete messages from a sequence upwards. Returns fewer than requested if they are large, and none only at
   * the end of the stream.
   */
  'message.read': command({
    effect: 'read',
    input: z.object({
      stream: Stream,
      seq: StreamSequence,
      filter: SubjectFilter,
      limit: z.number().int().min(1).max(500),
    }),
    output: z.object({ messages: z.array(WholeMessage) }),
  }),
  /** The sequence of the first matching message at or after a time; `null` if there is none. */
  'message.locate': command({
    effect: 'read',
    input: z.object({ stream: Stream, time: z.number(), filter: SubjectFilter }),
    output: z.object({ seq: StreamSequence.nullable() }),
  }),
  'message.get': command({
    effect: 'read',
    input: z.object({ stream: Stream, seq: StreamSequence }),
    output: MessageDetail,
  }),
  /**
   * The exact number of messages that match a filter; `null` if the stream has `allow_direct` off, because counting
   * needs a direct read.
   */
  'message.count': command({
    effect: 'read',
    input: z.object({ stream: Stream, filter: z.string().min(1).max(1_024) }),
    output: z.object({ count: z.number().nullable() }),
  }),
  /** Those of these sequences that the stream no longer has. */
  'message.missing': command({
    effect: 'read',
    input: z.object({ stream: Stream, seqs: z.array(StreamSequence).max(2_000) }),
    output: z.object({ seqs: z.array(StreamSequence) }),
  }),
  /** Deletes a message permanently. With `secure`, the server also overwrites the stored bytes. */
  'message.remove': command({
    effect: 'write',
    input: z.object({ stream: Stream, seq: StreamSequence, secure: z.boolean() }),
    output: z.null(),
  }),
  /**
   * Starts a search in the host and returns its id, or the reason why the query is invalid. The topic `message.search`
   * reports the progress. Without a stream, it searches all streams and buckets, and looks for a text in subjects too.
   */
  'message.startSearch': command({
    effect: 'read',
    input: z.object({ stream: Stream.nullable(), query: SearchQuery }),
    output: searchId,
  }),
  'message.stopSearch': command({ effect: 'read', input: searchId, output: z.null() }),
  'message.resumeSearch': command({ effect: 'read', input: searchId, output: z.null() }),
  'message.search': topic({ past: 'none', params: searchId, value: SearchState.nullable() }),
};
