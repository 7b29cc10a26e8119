import { z } from 'zod';
import { parseJson } from '#platform/workspace/state-rows.ts';

/** A secret shorter than this is masked only as a whole word, because it also occurs inside ordinary words. */
const SHORT_SECRET = 4;

const secret = z.string().optional();
const AuthRequest = z.object({
  nats: z.object({
    server_id: z.object({ id: z.string() }),
    client_info: z.object({ id: z.number() }),
    connect_opts: z.object({ pass: secret, auth_token: secret, jwt: secret, sig: secret }),
  }),
});

/** The secrets of one login, with the ids of its server and its connection. */
interface LoginSecrets {
  serverId: string;
  clientId: number;
  secrets: string[];
}

/** Extracts the client's secrets from a server's request to the callout service; `null` if the request is encrypted. */
export function readSecrets(request: string): LoginSecrets | null {
  const claims = parseJson(AuthRequest, Buffer.from(request.split('.')[1] ?? '', 'base64url').toString());
  if (!claims) return null;
  const { server_id: server, client_info: client, connect_opts: login } = claims.nats;
  return { serverId: server.id, clientId: client.id, secrets: Object.values(login).flatMap((text) => text || []) };
}

/** Masks these secrets in a text, including their JSON-escaped, URL-encoded and Base64 forms. */
export function maskQuoted(text: string, secrets: readonly string[]): string {
  const patterns = secrets
    .flatMap((plain) => [
      plain,
      JSON.stringify(plain).slice(1, -1),
      encodeURIComponent(Buffer.from(plain).toString()),
      Buffer.from(plain).toString('base64').replace(/=+$/, ''),
    ])
    .toSorted((a, b) => b.length - a.length)
    .map((form) => {
      const literal = form.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
      return form.length < SHORT_SECRET ? String.raw`(?<!\w)${literal}(?!\w)` : literal;
    });
  return patterns.length === 0 ? text : text.replaceAll(new RegExp(patterns.join('|'), 'g'), '•••');
}
