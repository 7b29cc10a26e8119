import type { NatsConnection } from '@nats-io/transport-node';
import type { ConsumerNaks } from '#features/stream/model/consumer.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';

/**
 * Counts the naks of a consumer from its leader's advisories, while a window subscribes. After a lost connection the
 * count restarts, because advisories may have been missed. The value is `null` until the NATS subscription is active.
 */
export function nakSource(
  key: { stream: string; name: string },
  open: () => Promise<NatsConnection>,
): ValueSource<ConsumerNaks | null> {
  return {
    subscribe(deliver) {
      const cell = new Cell<ConsumerNaks | null>(null);
      const leave = cell.subscribe(deliver);
      let isWanted = true;
      let connection: NatsConnection | null = null;
      const begin = (): void => cell.set({ since: Date.now(), naks: 0 });
      void open()
        .then(async (opened) => {
          connection = opened;
          if (!isWanted) return opened.close();
          opened.subscribe(`$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.${key.stream}.${key.name}`, {
            callback: (error) => {
              const { value } = cell;
              if (error === null && value !== null) cell.set({ ...value, naks: value.naks + 1 }, 'measure');
            },
          });
          await opened.flush();
          begin();
          for await (const { type } of opened.status()) {
            if (type === 'disconnect') cell.set(null);
            else if (type === 'reconnect') begin();
          }
        })
        // Ignore a failure to connect. The count then stays `null`.
        .catch(() => undefined);
      return () => {
        isWanted = false;
        leave();
        void connection?.close().catch(() => undefined);
      };
    },
  };
}
