import type { ConnectInfo } from '../connect-info.ts';
import type { MakeStage } from '../stage.ts';
import type { Handshake, Refused } from './handshake.ts';

/**
 * A client that sends more than this without logging in is refused. A handshake with cookies or a JWT has only a few
 * kB.
 */
const MAX_BYTES = 256 * 1024;
const TOO_LONG: Refused = { reason: 'It sent 256 kB and did not log in.', answer: Buffer.alloc(0) };

export interface HandshakeEvents {
  /** Called when the client is admitted, before its CONNECT is passed on to the server. */
  admitted(client: ConnectInfo): void;
  /** Called when the client is refused. No more bytes pass, and the listener must close the connection. */
  refused(refused: Refused): void;
}

/** A stage that holds a client's first bytes until the handshake admits it, and from then on passes everything. */
export function handshakeStage(first: Handshake, events: HandshakeEvents): MakeStage {
  return (out) => {
    let state: Handshake | 'admitted' | 'refused' = first;
    let held: Buffer = Buffer.alloc(0);

    function read(handshake: Handshake): void {
      const result = (held.length === 0 ? null : handshake(held)) ?? (held.length > MAX_BYTES ? TOO_LONG : null);
      if (result === null) return;
      if ('next' in result) {
        state = result.next;
        held = held.subarray(result.length);
        out.push(result.pass);
        return read(result.next);
      }
      if ('client' in result) {
        state = 'admitted';
        events.admitted(result.client);
        out.push(held);
      } else {
        state = 'refused';
        events.refused(result);
      }
      held = Buffer.alloc(0);
    }

    return {
      full: false,
      push(chunk) {
        if (state === 'admitted') return out.push(chunk);
        if (state === 'refused') return;
        held = Buffer.concat([held, chunk]);
        read(state);
      },
      end: () => out.end(),
      takeAll: () => [],
    };
  };
}
