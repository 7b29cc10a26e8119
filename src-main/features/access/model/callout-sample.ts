import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import type { CalloutHelp } from './callout.ts';

/** The default file name of the sample auth callout service. */
export const SAMPLE_FILE = 'auth-service.mjs';

const text = (value: unknown): string => JSON.stringify(value);
const read = (path: string): string => `readFileSync(${text(path)})`;

/**
 * Generates the source of a ready-to-run auth callout service for Node. The source contains no secrets of the lab: it
 * reads them from their files.
 */
export function calloutSample(help: CalloutHelp): string {
  const { login, operator, issuerFile, xkey } = help;
  const lab = help.accounts.find(({ name }) => name === LAB_ACCOUNT)?.id;
  const imports = operator ? 'connect, credsAuthenticator, nkeys' : 'connect, nkeys';
  const keys = [
    issuerFile === null
      ? `// ISSUER_SEED is the seed of ${help.issuer}.\nconst issuer = nkeys.fromSeed(secret('ISSUER_SEED'));`
      : `const issuer = nkeys.fromSeed(${read(issuerFile)});`,
    ...(xkey === null
      ? []
      : [`// XKEY_SEED is the seed of ${xkey}.\nconst xkey = nkeys.fromCurveSeed(secret('XKEY_SEED'));`]),
  ];
  const tls = Object.entries({ caFile: login.ca, certFile: login.cert, keyFile: login.key }).filter(([, path]) => path);
  const options = [
    `servers: ${text(help.servers)}`,
    `name: 'auth-service'`,
    ...(login.creds === null
      ? [`user: ${text(login.user)}`, `pass: ${read(help.passwordFile ?? '')}.toString()`]
      : [`authenticator: credsAuthenticator(${read(login.creds)})`]),
    ...(tls.length === 0 ? [] : [`tls: ${text(Object.fromEntries(tls))}`]),
    'maxReconnectAttempts: -1',
  ];
  const body = xkey === null ? 'message.data' : `xkey.open(message.data, message.headers.get('Nats-Server-Xkey'))`;
  const placement = operator ? `issuer_account: ${text(lab)}, ` : '';
  return `// An auth callout service for the lab of Jetlab.
// Run it: npm install @nats-io/transport-node, then node ${SAMPLE_FILE}
import { readFileSync } from 'node:fs';
import { ${imports} } from '@nats-io/transport-node';

${keys.join('\n')}

// Replace this with your own check. \`login\` has user and pass, or auth_token.
function check(login) {
  if (login.user !== 'alice') return { error: 'unknown user' };
  if (login.pass !== 'wonderland') return { error: 'wrong password' };
  return { name: login.user, permissions: { pub: { allow: ['>'] }, sub: { allow: ['>'] } } };
}

function answer({ user_nkey, server_id, connect_opts }) {
  const { error, name, permissions } = check(connect_opts);
  console.log(\`\${connect_opts.user ?? 'a client'}: \${error ?? 'allowed'}\`);
  const user = { ...permissions, ${placement}subs: -1, data: -1, payload: -1, type: 'user', version: 2 };
  const result = error ? { error } : { jwt: sign({ sub: user_nkey, ${operator ? '' : `aud: ${text(lab)}, `}name, nats: user }) };
  const nats = { ...result, ${operator ? `issuer_account: ${text(operator.account)}, ` : ''}type: 'authorization_response', version: 2 };
  return sign({ sub: user_nkey, aud: server_id.id, nats });
}

function sign(claims) {
  const body = { iat: Math.floor(Date.now() / 1000), iss: issuer.getPublicKey(), ...claims };
  const encode = (part) => Buffer.from(JSON.stringify(part)).toString('base64url');
  const signed = \`\${encode({ typ: 'JWT', alg: 'ed25519-nkey' })}.\${encode(body)}\`;
  return \`\${signed}.\${Buffer.from(issuer.sign(Buffer.from(signed))).toString('base64url')}\`;
}
${issuerFile === null || xkey !== null ? SECRET : ''}
const connection = await connect({
${options.map((option) => `  ${option},`).join('\n')}
});
const requests = connection.subscribe('${help.subject}', { queue: 'auth' });
await connection.flush();
console.log('Waiting for logins. Try the user alice with the password wonderland.');
for await (const message of requests) {
  const [, claims] = Buffer.from(${body}).toString().split('.');
  message.respond(answer(JSON.parse(Buffer.from(claims, 'base64url')).nats));
}
`;
}

const SECRET = `
function secret(variable) {
  if (!process.env[variable]) throw new Error(\`Set the variable \${variable}.\`);
  return Buffer.from(process.env[variable].trim());
}
`;
