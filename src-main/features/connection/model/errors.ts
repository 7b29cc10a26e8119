import { defineErrors } from '#basics/errors/errors.ts';
import { shellWord } from '#basics/text/shell-word.ts';

const unsupportedLogins = {
  op: {
    message: 'Jetlab does not read secrets from 1Password.',
    help: 'Save the secret in a file or an environment variable, and write the path or env://NAME instead.',
  },
  nsc: {
    message: 'Jetlab does not run `nsc` to find the credentials.',
    help: 'Write them to a file with `nsc generate creds`, and name this file in `creds`.',
  },
  socks_proxy: {
    message: 'Jetlab cannot connect through a SOCKS proxy.',
    help: 'Open a tunnel, for example with `ssh -L 4222:SERVER:4222 HOST`, and connect to 127.0.0.1:4222.',
  },
  windows_cert_store: {
    message: 'Windows does not let Jetlab use the private keys of its certificate store.',
    help: 'Export the certificate and its key as PEM files, and name them in `cert` and `key`.',
  },
  oidc: {
    message: 'Jetlab cannot log in with OIDC.',
    help: 'Ask the owner of the servers for a credentials file.',
  },
};

const catalogue = {
  'read-only': (d: { connection: string; name: string }) => ({
    message: `Jetlab may only read from ${d.connection}.`,
    help: `To allow changes for an hour, run \`jetlab connection allow ${shellWord(d.name)}\`, or open Connect > Other clusters.`,
  }),
  'address-invalid': (d: { what: string; reason: string }) => ({
    message: `${d.what} is not valid: ${d.reason}.`,
    help: 'Write it as nats://HOST:PORT. Put commas between several addresses.',
  }),
  'login-not-in-file': (d: { file: string; wanted: string }) => ({
    message: `${d.file} has no ${d.wanted}.`,
    help: 'Choose another file. The owner of the servers can give you a new one.',
  }),
  'login-unsupported': (d: { way: keyof typeof unsupportedLogins }) => unsupportedLogins[d.way],
  'variable-unset': (d: { name: string }) => ({
    message: `The environment variable ${d.name} is not set.`,
    help: 'Set it, and start Jetlab from the same terminal. A program that you start from the desktop does not see it.',
  }),
  'paste-unknown': (d: { reason: string }) => ({
    message: d.reason,
    help: 'Paste an address such as nats://HOST:4222, a context file, or a credentials file.',
  }),
  'context-unreadable': (d: { problem: string }) => ({
    message: d.problem,
    help: 'Correct the file, or write it again with `nats context save`.',
  }),
  'connection-exists': (d: { name: string }) => ({
    message: `There is already a connection ${d.name}.`,
    help: 'Choose another name, or edit the existing connection.',
  }),
  'system-account-needed': (d: { connection: string }) => ({
    message: `The login of ${d.connection} is not in the system account, so it may not ask $SYS.REQ.SERVER.PING.`,
    help: 'Choose a connection whose login is in the system account of the same servers. Their owner has one.',
  }),
  /** `secret` names the kind of secret that is missing: password, token, NKey seed or credentials. */
  'secret-needed': (d: { connection: string; secret: string }) => ({
    message: `Jetlab does not have the ${d.secret} of ${d.connection}.`,
    help: `Enter the ${d.secret} to connect. The command line asks for it only in a terminal. That of the Windows package cannot ask: enter it once in the window, and the keychain keeps it for both.`,
  }),
  'host-unknown': (d: { host: string }) => ({
    message: `There is no machine called ${d.host}.`,
    help: 'Check the spelling, or switch on the VPN.',
  }),
  'name-lookup-failed': (d: { host: string }) => ({
    message: `Your computer cannot look up the name ${d.host} now.`,
    help: 'Check the network or the VPN.',
  }),
  'port-refused': (d: { host: string; port: number }) => ({
    message: `Nothing listens on port ${d.port} of ${d.host}.`,
    help: 'Start the server, or correct the port. The usual one is 4222.',
  }),
  /** `mayLackPermission`: the failure looks like macOS denying an app access to the local network. */
  'host-silent': (d: { host: string; port: number; mayLackPermission?: true }) => ({
    message: `${d.host} does not answer on port ${d.port}.`,
    help: d.mayLackPermission
      ? 'For a machine in your local network, allow Jetlab, or your terminal, in System Settings > Privacy & Security > Local Network. Otherwise a firewall or a missing VPN is the usual reason.'
      : 'The server can be down or paused. For another machine, a firewall or a missing VPN is the usual reason.',
  }),
  'host-hung-up': (d: { host: string; port: number }) => ({
    message: `${d.host} closed the connection to port ${d.port} and gave no reason.`,
    help: 'A load balancer does so if no server runs behind it.',
  }),
  'port-not-nats': (d: { host: string; port: number; said: string | null }) => ({
    message: `Port ${d.port} of ${d.host} ${d.said === null ? 'has sent no greeting of a NATS server' : `does not speak NATS: it says “${d.said}”`}.`,
    help: `${d.said === null ? 'If it is the right port, its server hangs or is overloaded. Otherwise correct' : 'Correct'} the port. The usual one is 4222.`,
  }),
  /** `clientPort` is the client port that the server reports. */
  'port-monitoring': (d: { port: number; clientPort: number | null }) => ({
    message: `Port ${d.port} is the monitoring port of the server.`,
    help: `Connect to the client port${d.clientPort === null ? ', usually 4222' : `, which is ${d.clientPort}`}.`,
  }),
  'port-for-servers': (d: { port: number; clientPort: number | null }) => ({
    message: `On port ${d.port}, servers talk to each other.`,
    help: `Connect to the client port${d.clientPort === null ? ', usually 4222' : `, which is ${d.clientPort}`}.`,
  }),
  'port-mqtt': (d: { port: number }) => ({
    message: `Port ${d.port} is for MQTT devices.`,
    help: 'Connect to the client port, usually 4222.',
  }),
  'port-websocket': (d: { port: number; url: string }) => ({
    message: `Port ${d.port} is for WebSocket connections.`,
    help: `Write the address as ${d.url}.`,
  }),
  'port-not-websocket': (d: { host: string; port: number }) => ({
    message: `Port ${d.port} of ${d.host} takes no WebSocket connections.`,
    help: 'Write the address with nats:// instead, or correct the port.',
  }),
  'tls-first-needed': (d: { host: string }) => ({
    message: `${d.host} wants encryption from the first byte.`,
    help: 'Switch on TLS first for this connection (`tls_first`).',
  }),
  'tls-first-unwanted': (d: { host: string }) => ({
    message: `${d.host} does not accept encryption from the first byte.`,
    help: 'Switch off TLS first for this connection (`tls_first`).',
  }),
  'tls-not-offered': (d: { host: string }) => ({
    message: `${d.host} offers no encryption, and this connection asks for it.`,
    help: 'Ask its owner to switch on TLS. Connect without TLS only on a network that you trust.',
  }),
  'tls-failed': (d: { host: string; reason: string }) => ({
    message: `The encryption with ${d.host} failed: ${d.reason}.`,
    help: 'Check the certificate, the key and the CA file of this connection.',
  }),
  'certificate-expired': (d: { host: string; on: string }) => ({
    message: `The certificate of ${d.host} expired on ${d.on}.`,
    help: 'Ask the owner of the server to renew it.',
  }),
  'certificate-too-early': (d: { host: string; from: string }) => ({
    message: `The certificate of ${d.host} is not valid before ${d.from}.`,
    help: 'Check the clock of your computer.',
  }),
  'certificate-other-name': (d: { host: string; names: string[] }) => ({
    message: `The certificate is for ${d.names.join(', ') || 'another server'}, but you connect to ${d.host}.`,
    help: d.names[0] === undefined ? 'Ask the owner of the server for its name.' : `Use ${d.names[0]} in the address.`,
  }),
  'certificate-untrusted': (d: { host: string; issuer: string }) => ({
    message: `Your computer does not know who issued the certificate of ${d.host} (${d.issuer}).`,
    help: 'Choose the CA file of this issuer. The owner of the server has it.',
  }),
  'own-certificate-needed': (d: { host: string }) => ({
    message: `${d.host} wants a certificate from you.`,
    help: 'Choose your certificate and its key.',
  }),
  'own-certificate-refused': (d: { host: string; on: string | null }) => ({
    message: d.on === null ? `${d.host} does not accept your certificate.` : `Your certificate expired on ${d.on}.`,
    help: 'Ask the owner of the server for a new one.',
  }),
  'own-certificate-mismatch': (_: Record<never, never>) => ({
    message: 'The key file does not belong to the certificate file.',
    help: 'Choose the key that was made with this certificate.',
  }),
  'login-needed': (d: { host: string; takesKeys: boolean }) => ({
    message: `${d.host} wants a login.`,
    help: d.takesKeys
      ? 'Choose a credentials file or an NKey, or enter a user.'
      : 'Enter a user and password, or a token.',
  }),
  'login-refused': (d: { host: string; issuer: string | null }) => ({
    message: `${d.host} does not accept this login.`,
    help:
      d.issuer === null
        ? 'Check the user and the password, the token or the key.'
        : `It may be revoked, or made for another system. Ask the owner of the servers whether they know the account ${d.issuer}.`,
  }),
  'login-kind-refused': (d: { host: string }) => ({
    message: `${d.host} takes passwords or tokens, not credentials files or NKeys.`,
    help: 'Enter a user and password, or a token.',
  }),
  'credentials-expired': (d: { on: string }) => ({
    message: `These credentials expired on ${d.on}.`,
    help: 'Ask the owner of the account for new ones. If the date is not past, check the clock of your computer.',
  }),
  'credentials-too-early': (d: { from: string }) => ({
    message: `These credentials are not valid before ${d.from}.`,
    help: 'Check the clock of your computer.',
  }),
  'credentials-mixed': (_: Record<never, never>) => ({
    message: 'The JWT and the seed of these credentials do not belong together.',
    help: 'Choose the original credentials file.',
  }),
  'connections-full': (d: { whose: 'server' | 'account' }) => ({
    message: `The ${d.whose} accepts no more connections.`,
    help: 'Close another program that is connected, or ask the owner to raise the limit.',
  }),
  'connection-refused': (d: { host: string; said: string }) => ({
    message: `${d.host} refused the connection: ${d.said}.`,
    help: 'These are the words of the server. Its log may say more.',
  }),
  'inbox-denied': (d: { subject: string }) => ({
    message: `Your login may not subscribe to ${d.subject}, so it gets no answers.`,
    help: 'Enter the inbox prefix of your login. The owner of the account knows it.',
  }),
};

/** Creates an error about connections to other servers. */
export const connectionError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    connection: typeof catalogue;
  }
}
