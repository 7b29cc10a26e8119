import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'listener-closed': (d: { name: string }) => ({
    message: `The ${d.name} listener is closed.`,
    help: `Open it under Connect > Browsers and devices, or with \`jetlab listeners open ${d.name}\`.`,
  }),
  'listener-in-own-lines': (d: { key: string; line: number }) => ({
    message: `Line ${d.line} of your server configuration has its own ${d.key} block.`,
    help: 'Remove that block first (`jetlab config`), or keep it and leave this listener closed.',
  }),
  'listener-port-in-use': (d: { port: number; holder: string | null; protocol: string }) => ({
    message: `${d.protocol} needs port ${d.port}, which is in use${d.holder ? ` by ${d.holder}` : ''}.`,
    help: 'Stop that program, or give the lab another first port in Settings (`jetlab up --port-base`).',
  }),
  'listener-node-busy': (d: { node: string; state: string }) => ({
    message: `This change restarts the nodes, but ${d.node} is ${d.state}.`,
    help: 'Try again when every node is ready or stopped.',
  }),
  'listener-needs-password': (d: { user: string; name: string }) => ({
    message: `For the ${d.name} listener, ${d.user} needs a password${d.name === 'network' ? ' other than its name' : ''}.`,
    help: 'Give it one under Connect > Logins, or choose another user.',
  }),
  'listener-needs-bearer': (d: { user: string; name: string }) => ({
    message: `In operator mode the ${d.name} listener takes a bearer JWT, and Jetlab has none for ${d.user}.`,
    help: 'Log in as the user lab.',
  }),
  'network-with-tls': (_: Record<never, never>) => ({
    message: 'The lab cannot serve the network while it uses TLS: its certificate names only this computer.',
    help: 'Turn encryption off under Connect > Logins first.',
  }),
};

/** Creates an error about the lab's listeners. */
export const listenerError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    listener: typeof catalogue;
  }
}
