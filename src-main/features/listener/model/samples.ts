import type { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { singleQuoted } from '#features/codegen/model/spelling.ts';

/** The name under which a container of Docker or Podman reaches the computer that runs it. */
export const CONTAINER_HOST = 'host.docker.internal';

/** A module for a web page that subscribes to `orders.>` and publishes one message. A test runs it in Chromium. */
export function browserSample(urls: readonly string[], { user, password }: LoginHelp): string {
  // Prompt for the password or JWT, because a page cannot read environment variables and must not contain a secret.
  const needsJwt = user === null && password !== null;
  const login = needsJwt
    ? ["authenticator: jwtAuthenticator(prompt('JWT'))"]
    : user === null
      ? []
      : [`user: ${singleQuoted(user)}`, `pass: prompt(${singleQuoted(`Password of ${user}`)})`];
  return `// npm install @nats-io/nats-core
import { ${needsJwt ? 'jwtAuthenticator, ' : ''}wsconnect } from '@nats-io/nats-core';

const nc = await wsconnect({
  name: 'my-page',
  servers: [
${urls.map((url) => `    ${singleQuoted(url)},`).join('\n')}
  ],
  maxReconnectAttempts: -1,
${login.map((option) => `  ${option},\n`).join('')}});

nc.subscribe('orders.>', {
  callback: (error, message) => {
    if (error) console.error(error);
    else console.log(\`received \${message.subject}: \${message.string()}\`);
  },
});
nc.publish('orders.created', JSON.stringify({ id: 1 }));
`;
}

/** A program for MQTT.js that publishes one message, receives it, and exits. A test runs it. */
export function mqttSample(urls: readonly string[], { user, password }: LoginHelp): string {
  const servers = urls.map((url) => /\/\/(.*):(\d+)$/.exec(url) ?? []);
  // With a JWT as the password, the server accepts any user name that is not empty.
  const login =
    password === null ? [] : [`username: ${singleQuoted(user ?? 'jwt')}`, 'password: process.env.NATS_PASSWORD'];
  return `// npm install mqtt
import mqtt from 'mqtt';

const client = mqtt.connect({
  protocol: 'mqtt',
  // nats-server speaks MQTT 3.1.1, not MQTT 5.
  protocolVersion: 4,
  clientId: 'my-device',
  servers: [
${servers.map(([, host = '', port]) => `    { host: ${singleQuoted(host)}, port: ${port} },`).join('\n')}
  ],
  // While JetStream elects a leader, the server refuses clients.
  reconnectOnConnackError: true,
${login.map((option) => `  ${option},\n`).join('')}});
client.on('error', (error) => console.error(error.message));
const next = (event) => new Promise((resolve) => client.once(event, (...values) => resolve(values)));
await next('connect');

// The topic orders/created is the subject orders.created.
await client.subscribeAsync('orders/#', { qos: 1 });
const received = next('message');
await client.publishAsync('orders/created', '{"id":1}', { qos: 1 });
const [topic, body] = await received;
console.log(\`received \${topic}: \${body}\`);
await client.endAsync();
`;
}

/** The lines that a service in a Compose file needs in order to reach the lab. */
export function composeSample(urls: readonly string[], { user, creds }: LoginHelp): string {
  const login =
    creds === null
      ? [`      NATS_USER: ${JSON.stringify(user?.replaceAll('$', '$$$$'))}`, '      NATS_PASSWORD: ${NATS_PASSWORD}']
      : ['      NATS_CREDS: /run/lab.creds', '    volumes:', `      - ${JSON.stringify(`${creds}:/run/lab.creds:ro`)}`];
  return `services:
  my-app:
    image: my-app
    extra_hosts: ['${CONTAINER_HOST}:host-gateway']
    environment:
      NATS_URL: ${urls.join(',')}
${login.join('\n')}
`;
}
