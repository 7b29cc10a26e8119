/** A way in which a client mishandles the messages of a consumer. */
export type Misbehaviour =
  /** Never acks or naks. */
  | { does: 'silent' }
  /** Naks each message. */
  | { does: 'nak' }
  /** Acks each message `workMs` after it arrives. */
  | { does: 'slow'; workMs: number }
  /** Crashes when it has `holding` unacked messages. */
  | { does: 'crash'; holding: number }
  /** Naks every delivery of one message, and acks all others. */
  | { does: 'poison' };

/** What a client can do with one delivery. Each client records it in its own way. */
interface Reactions {
  /** Whether this is the message that the client cannot handle. */
  isPoison: boolean;
  ack(): void;
  /** Called first for each delivery that is not acked at once. */
  hold(): void;
  nak(): void;
  ackAfter(delayMs: number): void;
  crashIfHolding(count: number): void;
}

/** Handles one delivery as the misbehaviour demands. */
export function misbehave(how: Misbehaviour, client: Reactions): void {
  if (how.does === 'poison' && !client.isPoison) return client.ack();
  client.hold();
  switch (how.does) {
    case 'silent':
      return;
    case 'nak':
    case 'poison':
      return client.nak();
    case 'slow':
      return client.ackAfter(how.workMs);
    case 'crash':
      return client.crashIfHolding(how.holding);
  }
}
