import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { SYSTEM_USER } from '#broker/cluster/config/index.ts';
import { peerIdOf } from '#broker/cluster/lab/peer-id.ts';
import type { TestCore } from '#core/testing/test-core.ts';

const NODES = ['n1', 'n2', 'n3'];

/**
 * A subscriber that shares no code with Jetlab's sniffer: it receives the Raft messages of all groups at every server,
 * and parses the votes itself.
 */
export class IndependentVotes implements AsyncDisposable {
  readonly #connections: NatsConnection[] = [];
  /** Maps each vote inbox to its group and candidate, as learned from the vote requests. */
  readonly #asked = new Map<string, { group: string; candidate: string }>();
  #votes: { inbox: string; voter: string; answer: string }[] = [];

  static async open(lab: TestCore): Promise<IndependentVotes> {
    const votes = new IndependentVotes();
    const config = readFileSync(join(lab.workspace, 'lab/n1/nats-server.conf'), 'utf8');
    const pass = new RegExp(`user: "?${SYSTEM_USER}"?\\s+password: "([^"]+)`).exec(config)?.[1] ?? '';
    const { nodes } = lab.topic('lab.snapshot', null).value;
    for (const { ports } of nodes) {
      const connection = await connect({
        servers: `127.0.0.1:${ports.directClient}`,
        user: SYSTEM_USER,
        pass,
        ignoreClusterUpdates: true,
        maxReconnectAttempts: -1,
        reconnectTimeWait: 50,
      });
      votes.#connections.push(connection);
      connection.subscribe('$NRG.>', {
        callback: (_, { subject, reply, data }) => votes.#observe(subject, reply, data),
      });
    }
    return votes;
  }

  /**
   * Returns the votes cast in the Raft groups of streams since the last call, as sorted lines such as "n2 to n1, term
   * 3: yes".
   */
  take(): string[] {
    const votes = this.#votes.flatMap(({ inbox, voter, answer }) => {
      const asked = this.#asked.get(inbox);
      return asked?.group.startsWith('S-') ? [`${voter} to ${asked.candidate}, ${answer}`] : [];
    });
    this.#votes = [];
    return [...new Set(votes)].toSorted();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }

  #observe(subject: string, reply: string | undefined, data: Uint8Array): void {
    const bytes = Buffer.from(data);
    if (subject.startsWith('$NRG.V.') && reply) {
      const candidate = nameOf(bytes.toString('latin1', 24, 32));
      this.#asked.set(reply, { group: subject.slice('$NRG.V.'.length), candidate });
    }
    if (!subject.startsWith('$NRG.R.') || bytes.length !== 17) return;
    const answer = `term ${bytes.readBigUInt64LE(0)}: ${(bytes[16] ?? 0) % 2 === 1 ? 'yes' : 'no'}`;
    this.#votes.push({ inbox: subject, voter: nameOf(bytes.toString('latin1', 8, 16)), answer });
  }
}

function nameOf(peer: string): string {
  return NODES.find((node) => peerIdOf(node) === peer) ?? peer;
}
