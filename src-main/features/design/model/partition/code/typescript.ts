import type { WorkerFacts } from './worker-facts.ts';

export function typescript({ stream, consumer, group, partitions, workers }: WorkerFacts): string {
  return `// npm install @nats-io/transport-node @nats-io/jetstream
// Start each worker with its number, from 0, and the number of workers: node worker.ts 0 ${workers}
import { jetstream, type JsMsg } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const STREAM = ${stream};
const CONSUMER = ${consumer};
const PARTITIONS = ${partitions};

const [worker = 0, workers = ${workers}] = process.argv.slice(2).map(Number);
if (!(worker >= 0 && worker < workers)) throw new Error('Usage: node worker.ts NUMBER WORKERS');

// Your work. After a crash the last message can come again, so doing it twice must do no harm.
async function handle(message: JsMsg): Promise<void> {
  console.log(message.subject, message.string());
}

// The priority of this worker's pulls: 0 for its own partitions, 1 to 9 for the others.
// The server delivers to the lowest priority that pulls, so a partition moves on when its worker stops.
function priority(partition: number): number {
  const distance = (worker + workers - (partition % workers)) % workers;
  if (distance === 0) return 0;
  return Math.min(9, 1 + ((distance + Math.floor(partition / workers)) % (workers - 1)));
}

async function work(partition: number): Promise<void> {
  const consumer = await jetstream(nc).consumers.get(STREAM, CONSUMER + partition);
  const messages = await consumer.consume({ group: ${group}, priority: priority(partition), expires: 5_000 });
  for await (const message of messages) {
    try {
      await handle(message);
      message.ack();
    } catch (error) {
      // The partition waits for this message, which keeps its order.
      console.error(error);
      message.nak(1_000);
    }
  }
}

const servers = (process.env['NATS_URL'] ?? 'nats://127.0.0.1:4222').split(',');
const nc = await connect({ servers, name: \`worker-\${worker}\`, maxReconnectAttempts: -1 });
await Promise.all(Array.from({ length: PARTITIONS }, (_, partition) => work(partition)));
`;
}
