import { checkLogin, type Admission, type Handshake } from './handshake.ts';

const CONNECT = 0x10;
/** The protocol level of MQTT 3.1.1, the only one that nats-server speaks. */
const LEVEL = 4;
const FLAG = { will: 0x04, password: 0x40, user: 0x80 };
/** A CONNACK with the return code 5, "not authorized". */
const NOT_AUTHORIZED = Buffer.from([0x20, 2, 0, 5]);
const NOT_MQTT = { reason: 'It does not speak MQTT without TLS. Check its address.', answer: Buffer.alloc(0) };

/** Reads the CONNECT packet of an MQTT client (section 3.1 of MQTT 3.1.1). */
export function mqttHandshake(logins: Admission['logins']): Handshake {
  return (bytes) => {
    if (bytes[0] !== CONNECT) return NOT_MQTT;
    const body = bodyOf(bytes);
    if (body === null) return null;
    let at = 0;
    const field = (): string => {
      const start = at + 2;
      at = start + (start > body.length ? 0 : body.readUInt16BE(at));
      return body.toString('utf8', start, at);
    };
    // Skip the name of the protocol.
    field();
    const [level, flags = 0] = body.subarray(at);
    if (level !== LEVEL) {
      const reason = `It speaks MQTT ${level === 5 ? '5' : '3.1'}, and nats-server speaks only 3.1.1. Set its protocol version to 4.`;
      // The return code 1 is "unacceptable protocol version", which the server would send too.
      return { reason, answer: Buffer.from([0x20, 2, 0, 1]) };
    }
    // Skip the level, the flags and the keep-alive time.
    at += 4;
    const id = field();
    if (flags & FLAG.will) {
      // Skip the topic and the message of the will.
      field();
      field();
    }
    const user = flags & FLAG.user ? field() : null;
    const password = flags & FLAG.password ? field() : null;
    if (at > body.length) return NOT_MQTT;
    const reason = checkLogin(logins, user, password);
    if (reason !== null) return { reason, answer: NOT_AUTHORIZED };
    return { client: { name: id || null, lang: 'MQTT', version: '3.1.1', protocol: 'mqtt' } };
  };
}

/** The first packet without its fixed header; `null` while it is incomplete. */
function bodyOf(bytes: Buffer): Buffer | null {
  let length = 0;
  // The length has up to four bytes of seven bits each, the lowest first.
  for (const [i, byte] of bytes.subarray(1, 5).entries()) {
    length += (byte & 0x7f) << (7 * i);
    if (byte < 0x80) return i + 2 + length > bytes.length ? null : bytes.subarray(i + 2, i + 2 + length);
  }
  return null;
}
