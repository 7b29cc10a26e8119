import type { Direction } from '../link-mode.ts';
import type { ClientProtocol } from '../model/listeners.ts';
import type { MakeStage } from '../stage.ts';
import { handshakeStage, type HandshakeEvents } from './handshake-stage.ts';
import type { Admission, Handshake } from './handshake.ts';
import { infoStage } from './info-stage.ts';
import { mqttHandshake } from './mqtt.ts';
import { natsHandshake } from './nats.ts';
import { websocketHandshake } from './websocket.ts';

const HANDSHAKES: Record<ClientProtocol, (admission: Admission) => Handshake> = {
  nats: ({ logins }) => natsHandshake(logins),
  mqtt: ({ logins }) => mqttHandshake(logins),
  websocket: websocketHandshake,
};

/**
 * Returns the filters of a client connection: the stages on the client's side of the link, which stay until the
 * connection closes.
 *
 * @param address the address of this computer that a client from the network has connected to; `null` on loopback
 */
export function filtersFor(
  { protocol, address }: { protocol: ClientProtocol; address: string | null },
  admission: Admission,
  events: HandshakeEvents,
): Partial<Record<Direction, MakeStage>> {
  const handshake = HANDSHAKES[protocol](address === null ? { ...admission, logins: null } : admission);
  return {
    up: handshakeStage(handshake, events),
    ...(protocol !== 'mqtt' && address !== null && { down: infoStage(protocol, address) }),
  };
}
