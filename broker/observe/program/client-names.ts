import { STAND_IN_NAME } from '#broker/cluster/access/model/play-account.ts';
import type { ConnectInfo } from '#broker/cluster/link/index.ts';
import { remember } from '../call/open-calls.ts';
import type { Client } from '../call/record.ts';

const ENCRYPTED = 'encrypted clients';
/** A stand-in has the name of its service in a trace. */
const STAND_IN = new RegExp(String.raw`^${STAND_IN_NAME} (.+) \d+$`);
const MAX_INBOXES = 2_000;

const UNREADABLE: Partial<Record<ConnectInfo['protocol'], string>> = {
  tls: 'These connections use TLS, so Jetlab cannot read them.',
  mqtt: 'It connects by MQTT, so Jetlab cannot read its messages.',
};
export const NOT_READABLE = 'Its messages are compressed or not in the NATS protocol, so Jetlab cannot read them.';

/** Numbers and names the connections to the lab. */
export class ClientNames {
  /** The connections without a name, by the inboxes that they have subscribed to. */
  readonly #byInbox = new Map<string, Client>();
  #connections = 0;
  #unnamed = 0;

  clientOf(node: string, { name, lang, version, protocol }: ConnectInfo): Client {
    const isUnnamed = name === null && protocol !== 'tls';
    const program = protocol === 'tls' ? ENCRYPTED : (name ?? `unnamed ${lang ?? 'client'}`).slice(0, 200);
    return {
      number: ++this.#connections,
      node,
      program,
      label: isUnnamed ? `${program} ${++this.#unnamed}` : program.replace(STAND_IN, '$1'),
      isUnnamed,
      isOwn: program.startsWith('jetlab-'),
      lang: lang?.slice(0, 200) ?? null,
      version: version?.slice(0, 200) ?? null,
      protocol,
      unreadable: UNREADABLE[protocol] ?? null,
      account: null,
      connectedAt: Date.now(),
      closedAt: null,
      isBroken: false,
    };
  }

  /**
   * The earlier connection of a client without a name; `null` if it has none. A client that reconnects subscribes to
   * the inbox for its requests again, and no other client has that.
   */
  earlierOwnerOf(inbox: string, client: Client): Client | null {
    if (!client.isUnnamed || !/^_INBOX.*\.\*$/.test(inbox)) return null;
    const earlier = this.#byInbox.get(inbox);
    remember(this.#byInbox, inbox, client, MAX_INBOXES);
    return earlier !== undefined && earlier.label !== client.label ? earlier : null;
  }
}

/** Why no trip can be set for a program with these connections; `null` if one can. */
export function whyNoTrips(clients: readonly Client[]): string | null {
  const unreadable = clients.find((client) => client.unreadable !== null)?.unreadable;
  const isWebSocket = clients.some(({ protocol }) => protocol === 'websocket');
  return (
    unreadable ?? (isWebSocket ? 'It connects by WebSocket, so Jetlab can read its messages, but not trip them.' : null)
  );
}
