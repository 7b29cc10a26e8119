import { z } from 'zod';
import { LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { ClientConnection, LogLine, NodeHistory, NodeName, WipePreview } from '#broker/cluster/lab/model/node.ts';
import { command, feed, topic } from '#platform/protocol/contract.ts';

const oneNode = z.object({ node: NodeName });
const nothing = z.null();

export const node = {
  'node.start': command({ effect: 'write', input: oneNode, output: nothing }),
  /**
   * Stops a node. Like every command that breaks a node, this injects a fault, which is listed in `fault.injections`
   * with its id, proof and end.
   */
  'node.stop': command({ effect: 'write', input: oneNode, output: nothing }),
  'node.kill': command({ effect: 'write', input: oneNode, output: nothing }),
  /** Pauses a node. It resumes by itself after `boundMs`, by default 60 s. */
  'node.pause': command({
    effect: 'write',
    input: oneNode.extend({ boundMs: z.number().int().min(1_000).max(LONGEST_BOUND_MS).optional() }),
    output: nothing,
  }),
  'node.resume': command({ effect: 'write', input: oneNode, output: nothing }),
  'node.lameDuck': command({ effect: 'write', input: oneNode, output: nothing }),
  'node.restart': command({ effect: 'write', input: oneNode, output: nothing }),
  'node.previewWipe': command({ effect: 'read', input: oneNode, output: WipePreview }),
  /**
   * Deletes the node's stored data. `confirm` must be the node's name, as typed by the user; otherwise nothing changes.
   */
  'node.wipe': command({
    effect: 'write',
    input: z.object({ node: NodeName, confirm: z.string() }),
    output: WipePreview,
  }),
  /** The configuration of the server, with masked passwords. */
  'node.config': command({ effect: 'read', input: oneNode, output: z.object({ path: z.string(), text: z.string() }) }),
  'node.connections': topic({
    past: 'none',
    params: z.object({ nodes: z.array(NodeName) }),
    value: z.array(ClientConnection),
  }),
  /** The subscriptions of a client connection. Empty if the connection has closed. */
  'node.subscriptions': command({
    effect: 'read',
    input: oneNode.extend({ cid: z.number().int() }),
    output: z.array(z.object({ subject: z.string(), queue: z.string().nullable(), messages: z.number() })),
  }),
  'node.history': topic({ past: 'recorded', params: z.null(), value: z.record(NodeName, NodeHistory) }),
  /** The log of the nodes: the existing lines, oldest first, then new ones. Sent only while a window subscribes. */
  'node.log': feed({ params: z.object({ nodes: z.array(NodeName) }), item: LogLine }),
};
