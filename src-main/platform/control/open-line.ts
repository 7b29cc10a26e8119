import type { ClientActor } from '#broker/cluster/lab/model/node.ts';
import type { ClientFrame, HostFrame } from '../protocol/wire.ts';
import { readRunFile, SOCKET_PATH } from '../workspace/run-file.ts';
import { LoopbackSocket } from './loopback-socket.ts';

/**
 * How long to wait for the host's welcome frame, which can take seconds on a busy machine. If nothing listens on the
 * port, connecting fails at once without this wait.
 */
const WELCOME_TIMEOUT_MS = 10_000;

/** An open connection to a host, and that host's version of Jetlab. */
export interface Line {
  socket: LoopbackSocket;
  version: string;
}

/**
 * Tries once to connect to the host that the run file names. `null` if no host is there, or if another program answers.
 *
 * @param onSilence gets the host's pid if its port is open, but nothing answers in time
 */
export async function openLine(
  runFile: string,
  client: { as: ClientActor; ownsWork: boolean },
  onSilence: (pid: number) => void,
): Promise<Line | null> {
  const run = readRunFile(runFile);
  if (run === null) return null;
  const { nonce, proof } = run.proof;
  const hello: ClientFrame = { t: 'hello', token: run.token, nonce, ...client };
  const socket = new LoopbackSocket(run.port, SOCKET_PATH, JSON.stringify(hello));
  const version = await new Promise<string | null>((resolve) => {
    const timer = setTimeout(() => {
      onSilence(run.pid);
      resolve(null);
    }, WELCOME_TIMEOUT_MS);
    const settle = (answer: string | null): void => {
      clearTimeout(timer);
      resolve(answer);
    };
    socket.onText = (text) => settle(versionIn(text, proof));
    socket.onClose = () => settle(null);
  });
  if (version !== null) return { socket, version };
  socket.close();
  return null;
}

/** The version in the welcome of the real host; `null` for any other text. */
function versionIn(text: string, proof: string): string | null {
  const frame = parseFrame(text);
  return frame?.t === 'welcome' && frame.proof === proof ? frame.version : null;
}

/** Parses a frame of the host; `null` if the text is not JSON. */
export function parseFrame(text: string): HostFrame | null {
  try {
    return JSON.parse(text) as HostFrame | null;
  } catch {
    return null;
  }
}
