import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import type { StreamSnapshots } from './kept-assets.ts';

export interface RequestParts {
  account: AccountSession;
  keeper: StreamSnapshots;
  reload(extras: AccountExtras): Promise<void>;
}

/** The timeout of a request. A new stream may have to wait for an election. */
const TIMEOUT_MS = 12_000;

/** Sends the request of a step, or of its undo, to the servers. */
export async function perform(parts: RequestParts, request: ApplyStep['request'], name: string): Promise<void> {
  const { account } = parts;
  const context = { request: name, timeoutMs: TIMEOUT_MS };
  switch (request.do) {
    case 'put-stream': {
      const put = request.isNew ? 'createStream' : 'updateStream';
      const stream = String(request.config['name']);
      await account.api[put](stream, request.config, { ...context, stream });
      return;
    }
    case 'restore-stream': {
      const { config, consumers } = request;
      await perform(parts, { do: 'put-stream', config, isNew: true }, name);
      for (const consumer of consumers) {
        await perform(
          parts,
          { do: 'put-consumer', stream: String(config['name']), config: consumer, isNew: true },
          name,
        );
      }
      return;
    }
    case 'put-back':
      return parts.keeper.putBack(request.snapshot, request.stream);
    case 'delete-stream':
      await account.api.deleteStream(request.stream, { ...context, stream: request.stream });
      return;
    case 'put-consumer': {
      const consumer = String(request.config['durable_name'] ?? request.config['name']);
      const body = { stream_name: request.stream, config: request.config, action: request.isNew ? 'create' : 'update' };
      const filter = request.config['filter_subject'];
      const named = { name: consumer, filter: typeof filter === 'string' ? filter : undefined };
      await account.api.createFilteredConsumer(named, body, { ...context, stream: request.stream });
      return;
    }
    case 'delete-consumer':
      await account.api.deleteConsumer(request.stream, request.consumer, { ...context, stream: request.stream });
      return;
    case 'account':
      await parts.reload({ mappings: request.mappings, roles: request.roles });
  }
}
