import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'server-program-missing': (d: { tried: string[]; version?: string | undefined }) => ({
    message: `Jetlab found no nats-server ${d.version === undefined ? 'that it can run' : d.version}, and could not download one.`,
    help: `${d.version === undefined ? 'Install nats-server 2.10 or later, or set JETLAB_NATS_SERVER to its path' : 'Choose another version, or put this one on the PATH'}. Jetlab tried: ${d.tried.join('; ')}.`,
  }),
  'server-program-not-executable': (d: { path: string; reason: string }) => ({
    message: `Jetlab cannot run ${d.path}: ${d.reason}.`,
    help: 'Make the file executable, or delete it: Jetlab then downloads a new copy.',
  }),
  'server-program-changed': (d: { path: string; expected: string; actual: string }) => ({
    message: `${d.path} has changed since Jetlab verified it (SHA-256 ${d.actual.slice(0, 12)}…, expected ${d.expected.slice(0, 12)}…).`,
    help: 'Delete the file and start again: Jetlab then downloads and verifies a new copy.',
  }),
  'server-program-too-old': (d: { path: string; version: string; minimum: string }) => ({
    message: `${d.path} is nats-server ${d.version}. Jetlab needs ${d.minimum} or later.`,
    help: 'Update nats-server, or unset JETLAB_NATS_SERVER: Jetlab then downloads its own.',
  }),
  /** `base` is the first port of the lab that tried to open `port`. */
  'port-in-use': (d: { port: number; holder: string | null; node?: string; base?: number }) => ({
    message: `Port ${d.port} is in use${d.holder ? ` by ${d.holder}` : ''}.${
      d.base !== undefined && d.port >= d.base + 1_000
        ? ` A lab with the first port ${d.base} needs it too: it also uses ports from ${d.base + 1_000}, ${d.base + 2_000}, ${d.base + 3_000} and ${d.base + 4_000}.`
        : ''
    }`,
    help: 'Set the ports to Automatic in Settings (`--port-base auto`), choose another first port, or stop that program.',
  }),
  'address-not-local': (d: { address: string }) => ({
    message: `This computer does not have the address ${d.address}.`,
    help: 'Choose another address for the network listener, or close it with `jetlab listeners close network`.',
  }),
  'no-free-ports': (d: { from: number; to: number }) => ({
    message: `Jetlab found no free block of ports between ${d.from} and ${d.to}.`,
    help: 'Stop a program that uses these ports, or choose another first port in Settings.',
  }),
  'lab-already-running': (d: { pid: number; workspace: string }) => ({
    // The pid is 0 while the other process has not yet written its run file.
    message: `A lab is already running for ${d.workspace}${d.pid === 0 ? '' : ` (pid ${d.pid})`}.`,
    help: 'Use that lab (`jetlab status`), stop it with `jetlab down`, or choose another workspace with --workspace.',
  }),
  'lab-other-version': (d: { workspace: string; running: string; own: string }) => ({
    message: `The lab for ${d.workspace} runs with Jetlab ${d.running}, and this is Jetlab ${d.own}.`,
    help: 'Stop it with `jetlab down`, and start it again.',
  }),
  'lab-not-running': (d: { workspace: string; silentPid?: number }) =>
    d.silentPid === undefined
      ? { message: `No lab is running for ${d.workspace}.`, help: 'Start one with `jetlab up`.' }
      : {
          message: `The lab for ${d.workspace} does not answer. Its host was started with pid ${d.silentPid}.`,
          help: 'If that host is suspended or hangs, resume or end it. If it has ended, start a lab with `jetlab up`.',
        },
  'node-exited-at-start': (d: {
    node: string;
    exitCode: number | null;
    signal: string | null;
    fatal: string | null;
  }) => ({
    message: `${d.node} stopped while it was starting${d.fatal ? `: ${d.fatal}` : ` (${formatExit(d)}).`}`,
    help: 'The last lines in the log of the node give the cause. If it is a line that you have added, replace your lines with `jetlab config FILE`.',
  }),
  'node-start-timeout': (d: { node: string; seconds: number; lastSeen: string }) => ({
    message: `${d.node} did not start within ${d.seconds} s. Last state: ${d.lastSeen}.`,
    help: 'Read the log of the node, then start it again.',
  }),
  'node-wrong-state': (d: { node: string; action: string; state: string }) => ({
    message: `${d.node} cannot ${d.action} while it is ${d.state}.`,
    help: d.state === 'ready' ? 'Choose another action.' : 'Wait until the state changes, or choose another action.',
  }),
  'node-unknown': (d: { node: string; known: string[] }) => ({
    message: `There is no node ${d.node}.`,
    help: `The nodes are ${d.known.join(', ')}.`,
  }),
  'not-ours': (d: { pid: number; reason: string }) => ({
    message: `Jetlab cannot be sure that process ${d.pid} is a server of this lab: ${d.reason}.`,
    help: 'Jetlab did not end this process. If it is an old server of this lab, end it yourself.',
  }),
  'unsupported-here': (d: { action: string; platform: string; reason: string }) => ({
    message: `${d.action} is not possible on ${d.platform}: ${d.reason}.`,
    help: 'Choose another action, or run Jetlab on Linux or macOS.',
  }),
  'store-outside-lab': (d: { path: string; lab: string }) => ({
    message: `Jetlab did not delete ${d.path}: it is not inside the lab's folder ${d.lab}.`,
    help: 'If you want to delete the folder, do it yourself. Nothing was changed.',
  }),
  'node-store-held': (d: { node: string; state: string }) => ({
    message: `${d.node} is ${d.state} and uses its stored data.`,
    help: 'Stop or kill the node first. Jetlab changes the disk of a node only while the node is not running.',
  }),
  'broker-host-gone': (d: { reason: string }) => ({
    message: `The process that runs the servers has ended (${d.reason}). The servers end with it.`,
    help: 'Start the cluster again. Your stored data is safe.',
  }),
  'broker-host-late': (d: { request: string }) => ({
    message: `The broker host was too busy to begin ${d.request} in time, so it has not done it.`,
    help: 'Try it again.',
  }),
  'not-ready-in-time': (d: { what: string; seconds: number; lastSeen: string }) => ({
    message: `${d.what} took longer than ${d.seconds} s. Last state: ${d.lastSeen}.`,
    help: 'Look at the state of the nodes and at their logs, then try again.',
  }),
};

/** Creates an error about the lab and its processes. */
export const labError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    lab: typeof catalogue;
  }
}

function formatExit(d: { exitCode: number | null; signal: string | null }): string {
  return d.signal ? `signal ${d.signal}` : `exit code ${d.exitCode}`;
}
