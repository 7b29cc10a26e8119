import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { LiveExchange, LiveFilter, LiveId, LiveRow, LiveSource, LiveStatus, QueueGroup } from '../model/live.ts';

const nothing = z.null();

const LiveMessage = z.object({
  row: LiveRow,
  headers: z.array(z.tuple([z.string(), z.string()])),
  /** The payload in Base64. */
  payload: z.string(),
});

export const live = {
  /**
   * Opens a live session, which subscribes to the sources and buffers the messages that arrive. It ends with
   * `live.close`, when the lab stops, or ten minutes after the last window stopped watching it.
   */
  'live.open': command({
    effect: 'read',
    input: z.object({ sources: z.array(LiveSource).min(1).max(16), watchReplies: z.boolean() }),
    output: z.object({ id: LiveId }),
  }),
  'live.close': command({ effect: 'read', input: z.object({ id: LiveId }), output: nothing }),
  'live.addSource': command({ effect: 'read', input: z.object({ id: LiveId, source: LiveSource }), output: nothing }),
  'live.removeSource': command({
    effect: 'read',
    input: z.object({ id: LiveId, key: z.number().int() }),
    output: nothing,
  }),
  'live.setFilter': command({ effect: 'read', input: z.object({ id: LiveId, filter: LiveFilter }), output: nothing }),
  'live.pause': command({ effect: 'read', input: z.object({ id: LiveId, isPaused: z.boolean() }), output: nothing }),
  'live.watchReplies': command({ effect: 'read', input: z.object({ id: LiveId, isOn: z.boolean() }), output: nothing }),
  /** Clears the session's buffered messages. The counters continue. */
  'live.clear': command({ effect: 'read', input: z.object({ id: LiveId }), output: nothing }),
  'live.status': topic({ past: 'none', params: z.object({ id: LiveId }), value: LiveStatus }),
  /**
   * Returns the session's buffered messages that match its filter, as rows. The caller asks either for the rows from a
   * given index, or for the newest rows.
   */
  'live.rows': command({
    effect: 'read',
    input: z.object({
      id: LiveId,
      from: z.union([z.literal('end'), z.number().int().min(0)]),
      count: z.number().int().min(1).max(500),
    }),
    output: z.object({ first: z.number(), end: z.number(), rows: z.array(LiveRow) }),
  }),
  'live.message': command({
    effect: 'read',
    input: z.object({ id: LiveId, index: z.number().int().min(0) }),
    output: LiveMessage,
  }),
  /**
   * Returns complete messages, starting at row index `from`. Returns at most about 1 MiB, but always at least one
   * message if there is any.
   */
  'live.messages': command({
    effect: 'read',
    input: z.object({ id: LiveId, from: z.number().int().min(0), count: z.number().int().min(1).max(500) }),
    output: z.object({ first: z.number(), end: z.number(), messages: z.array(LiveMessage) }),
  }),
  /** The newest requests with their replies, newest first. */
  'live.exchanges': command({
    effect: 'read',
    input: z.object({ id: LiveId, count: z.number().int().min(1).max(500) }),
    output: z.array(LiveExchange),
  }),
  'live.queueGroups': topic({ past: 'none', params: z.null(), value: z.array(QueueGroup) }),
};
