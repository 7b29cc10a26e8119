/**
 * The entry point of a child process that runs either a client with a deliberate fault, or a worker that Jetlab may
 * kill (a "member"). The process exits with its parent.
 */
import { sendToParent, serveParent } from '#basics/node/forked/serve-parent.ts';
import { FaultyConsumer } from './faulty-consumer.ts';
import type { ToMember } from './member-protocol.ts';
import type { MemberWorker } from './member-worker.ts';
import type { ToClient } from './protocol.ts';

let client: FaultyConsumer | null = null;
let member: MemberWorker | null = null;

serveParent('The client of a fault', (message) => take(message as ToClient | ToMember));

async function take(message: ToClient | ToMember): Promise<void> {
  try {
    switch (message.t) {
      case 'start':
        client = new FaultyConsumer(message.plan, sendToParent);
        return await client.start(message.endpoint);
      case 'leave':
        return await client?.leave();
      case 'join':
        // Imported lazily, because a faulty client starts faster without the JetStream library.
        member = new (await import('./member-worker.ts')).MemberWorker(message.plan, sendToParent);
        return await member.run(message.endpoint);
      case 'written':
        return member?.written(message.consumer);
    }
  } catch (error) {
    sendToParent({ t: 'failed', text: error instanceof Error ? error.message : String(error) });
  }
}
