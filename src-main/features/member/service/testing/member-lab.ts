import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { MemberChange, MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import { findFirstPortForAnyShape, until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

/** Starts a lab of three nodes whose elections are quick, and whose ports leave room for six nodes. */
export async function quickLab(options: Parameters<typeof TestCore.ready>[0] = {}): Promise<TestCore> {
  return TestCore.ready({ elections: 'quick', firstPort: await findFirstPortForAnyShape(), ...options });
}

/**
 * Returns helpers for tests that change a lab's members. The helpers connect only to the address that the lab had at
 * its start.
 */
export function onLab(lab: TestCore) {
  const snapshot = lab.topic('lab.snapshot', null);
  const groups = lab.topic('raft.groups', null);
  const operation = lab.topic('member.operation', null);
  const client = async () => {
    const connection = await connect({ servers: `127.0.0.1:${snapshot.value.ports.base}` });
    const [js, manager] = [jetstream(connection), await jetstreamManager(connection, { checkAPI: false })];
    return { js, manager, server: connection.info?.server_name, [Symbol.asyncDispose]: () => connection.close() };
  };
  const group = (id: string) => groups.value.find((item) => item.id === id);
  return {
    snapshot,
    operation,
    client,
    names: () => snapshot.value.nodes.map(({ name }) => name),
    change: (change: MemberChange, confirm?: string): Promise<MemberOperation> =>
      lab.call('member.change', { change, ...(confirm && { confirm }) }),
    preview: (change: MemberChange) => lab.call('member.preview', { change }),
    leaderOf: (id: string) => until(`a leader of ${id}`, () => group(id)?.leader),
    membersOf: (id: string) => group(id)?.members.map(({ node }) => node),

    /** Creates a stream whose subject is its name, with a durable consumer `c` and some messages. */
    async addStream(name: string, config: Partial<StreamConfig>, messages = 20, bytes = 16): Promise<void> {
      await using app = await client();
      // Uses Jetlab's own command, which retries while a new meta leader still considers a node offline.
      await lab.call('stream.create', { name, subjects: [name], ...config });
      await app.manager.consumers.add(name, { durable_name: 'c', ack_policy: 'explicit' });
      for (let i = 0; i < messages; i += 1) await app.js.publish(name, new Uint8Array(bytes));
      await until(`the list has ${name}`, () => group(`consumer/${name}/c`)?.leader);
    },

    /** Returns the number of messages that the stream's leader reports to a client. */
    messagesOf: (name: string): Promise<number> =>
      until(`${name} answers`, async () => {
        // Connecting is retried too: a server that was just started opens its client port last.
        await using app = await client();
        const { cluster, state } = await app.manager.streams.info(name);
        return cluster?.leader ? state.messages : null;
      }),
  };
}

/** Returns the members of each Raft group after a change, keyed by the group's label. */
export function membersAfter({ result }: MemberOperation): Record<string, string> {
  const groups = result?.groups.map(({ label, members }) => [label, members.join(' ')]) ?? [];
  return Object.fromEntries([['meta', result?.meta.members.join(' ')], ...groups]);
}

/** The placement that keeps a stream on one node. */
export function pinnedTo(node: string): Partial<StreamConfig> {
  return { placement: { cluster: '', tags: [`node:${node}`] } };
}
