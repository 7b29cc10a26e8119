import { z } from 'zod';
import { clientIn, parseJson, TLS_RECORD, wrongProtocol } from '../connect-info.ts';
import { checkLogin, type Admission, type Handshake } from './handshake.ts';

const text = z.string().nullable().catch(null);
const Login = z.object({ user: text, pass: text }).catch({ user: null, pass: null });
const VIOLATION = Buffer.from("-ERR 'Authorization Violation'\r\n");

/** Reads the CONNECT line of a NATS client. */
export function natsHandshake(logins: Admission['logins']): Handshake {
  return (bytes) => {
    const misled =
      bytes[0] === TLS_RECORD ? 'It uses TLS, which the lab offers only on this computer.' : wrongProtocol(bytes);
    if (misled !== null) return { reason: misled, answer: Buffer.alloc(0) };
    const end = bytes.indexOf('\n');
    if (end === -1) return null;
    const options = parseJson(/^CONNECT[ \t]+(.*)/is.exec(bytes.toString('utf8', 0, end))?.[1] ?? '');
    const { user, pass } = Login.parse(options);
    const reason = checkLogin(logins, user, pass);
    return reason === null ? { client: clientIn(options) } : { reason, answer: VIOLATION };
  };
}
