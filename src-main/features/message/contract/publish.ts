import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { PublishDraft, PublishCheckContext } from '../model/publish-draft.ts';
import {
  PublishHistoryEntry,
  PublishPlan,
  PublishResult,
  PublishRunStatus,
  Reply,
  SavedTemplate,
} from '../model/publish.ts';

const nothing = z.null();

export const publish = {
  /**
   * Returns the server's current max_payload and version, which `checkPublish` needs. `bytes` is the size of the
   * message to be published.
   */
  'publish.place': command({
    effect: 'read',
    input: z.object({ bytes: z.number().nonnegative() }),
    output: PublishCheckContext,
  }),
  /**
   * Connects through the lab's client links, as an application does, until the caller ends. Tries the link of `node`
   * first, and returns the node that it has reached.
   */
  'publish.connectByLink': command({
    effect: 'read',
    input: z.object({ node: NodeName.optional() }),
    output: z.object({ node: NodeName.nullable() }),
  }),
  /** Publishes one message. A refusal by the server is a result, not an error. */
  'publish.send': command({
    effect: 'write',
    /**
     * `isKept: false` leaves the message out of the list of recent messages, for instance because it comes from a file.
     */
    input: PublishDraft.extend({
      isKept: z.boolean().default(true),
      /**
       * How long to wait for further replies after each reply. Set it if the short default would miss slow responders.
       */
      moreRepliesMs: z.number().min(0).optional(),
      /** Returns at the ack, without looking whether the stream has deleted the message or raised its TTL. */
      skipsLookup: z.boolean().optional(),
      /** Uses the connection of `publish.connectByLink`. */
      isByLink: z.boolean().optional(),
    }),
    output: PublishResult,
  }),
  /**
   * Sends a request, and collects replies until the timeout. Returns the first 1,000 replies; `leftOut` counts the
   * rest. `failure` is set if the request could not be sent or had no responders.
   */
  'publish.gather': command({
    effect: 'write',
    input: PublishDraft,
    output: z.object({ replies: z.array(Reply), leftOut: z.number(), failure: PublishResult.nullable() }),
  }),
  /** Publishes an atomic batch to one stream: either all messages are stored or none. Needs nats-server 2.12. */
  'publish.batch': command({
    effect: 'write',
    input: z.object({ messages: z.array(PublishDraft).min(2).max(1_000) }),
    output: PublishResult,
  }),
  'publish.start': command({ effect: 'write', input: PublishPlan, output: nothing }),
  'publish.stop': command({ effect: 'write', input: nothing, output: nothing }),
  'publish.run': topic({ past: 'none', params: z.null(), value: PublishRunStatus }),
  /**
   * The saved templates, sorted by name, and the recently published messages, newest first. The values of secret
   * headers are removed.
   */
  'publish.saved': topic({
    past: 'live',
    params: z.null(),
    value: z.object({ templates: z.array(SavedTemplate), history: z.array(PublishHistoryEntry) }),
  }),
  'publish.saveTemplate': command({
    effect: 'local',
    input: z.object({ name: z.string().min(1).max(200), draft: PublishDraft }),
    output: nothing,
  }),
  'publish.removeTemplate': command({ effect: 'local', input: z.object({ name: z.string() }), output: nothing }),
  'publish.clearHistory': command({ effect: 'local', input: nothing, output: nothing }),
};
