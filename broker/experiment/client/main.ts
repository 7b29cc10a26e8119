/**
 * The process of an experiment's clients: publishes, consumes, reads the stream at the end, and records everything. It
 * is a separate process, so that a busy window or supervisor does not change the measured times.
 *
 *     runner ──fork, IPC──> clients ──official NATS client──> client links
 */
import { sendToParent, serveParent } from '#basics/node/forked/serve-parent.ts';
import { Clients } from './clients.ts';
import type { ToClients } from './protocol.ts';

let clients: Clients | null = null;

serveParent('The process of the clients of an experiment', (message) => take(message as ToClients));

async function take(message: ToClients): Promise<void> {
  try {
    switch (message.t) {
      case 'start':
        clients = new Clients(message, sendToParent);
        return;
      case 'misbehave':
        return clients?.misbehave(message.id, message.client);
      case 'behave':
        return clients?.behave(message.id);
      case 'stop-publishing':
        return await clients?.stopPublishing();
      case 'stop-consuming':
        return await clients?.stopConsuming();
      case 'read-back':
        return await clients?.readBack(message.nodes, message.subjects);
      case 'hand-over':
        return clients?.handOver();
    }
  } catch (error) {
    sendToParent({ t: 'failed', text: error instanceof Error ? error.message : String(error) });
  }
}
