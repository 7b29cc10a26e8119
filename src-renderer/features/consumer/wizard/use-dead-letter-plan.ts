import { useState } from 'react';
import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { deadLetterStream, capturingStreamOf, mayGiveUp } from './dead-letters.ts';
import type { DeadLetterPlan } from './DeadLetterOffer.tsx';
import { useServers } from './use-servers.ts';

/**
 * Checks whether a stream already stores the advisories about this consumer's dead letters. If none does, the hook
 * manages the wizard's offer to create such a stream together with the consumer.
 */
export function useDeadLetterPlan(
  stream: string,
  config: ConsumerConfig,
): {
  /** `null` if the consumer can produce no dead letters. */
  plan: DeadLetterPlan | null;
  /** The name of the dead-letter stream to create before the consumer; `null` if none is to be created. */
  makes: string | null;
  make: () => Promise<void>;
} {
  const host = useHost();
  const streams = useTopic('stream.list', null);
  const { count: servers } = useServers();
  const [isWanted, setWanted] = useState(false);
  const dead = deadLetterStream(stream, Math.min(3, servers));
  const capturingStream = capturingStreamOf(stream, streams ?? []);
  const canGiveUp = mayGiveUp(config);
  const makes = isWanted && capturingStream === null && canGiveUp ? dead.name : null;
  return {
    plan: canGiveUp ? { stream, keeper: capturingStream, offered: dead.name, isWanted, onWanted: setWanted } : null,
    makes,
    async make() {
      if (makes !== null) await host.call('stream.create', dead);
    },
  };
}
