import type { ClientActor } from '#domain/lab/node.ts';
import type { ClientFrame, HostFrame } from '../protocol/wire.ts';
import { readRunFile, SOCKET_PATH, type RunFile } from '../workspace/run-file.ts';
import { LoopbackSocket } from './loopback-socket.ts';

/**
 * How long to wait for the host's welcome frame, which can take seconds on a busy machine. If nothing listens on the
 * port, connecting fails at once without this wait.
 */
const WELCOME_TIMEOUT_MS = 10_000;

/**
 * Tries once to connect to the host that the run file names. `null` if no host is there, or if another program answers.
 *
 * @param onSilence gets the host's pid if its port is open, but nothing answers in time
 */
export async function openLine(
  runFile: string,
  client: { as: ClientActor; ownsWork: boolean },
  onSilence: (pid: number) => void,
): Promise<LoopbackSocket | null> {
  const run = readRunFile(runFile);
  if (run === null) return null;
  const { nonce, proof } = run.proof ?? (await ownProof(run));
  const hello: ClientFrame = { t: 'hello', token: run.token, nonce, ...client };
  const socket = new LoopbackSocket(run.port, SOCKET_PATH, JSON.stringify(hello));
  const isHost = await new Promise<boolean>((resolve) => {
    const timer = setTimeout(() => {
      onSilence(run.pid);
      resolve(false);
    }, WELCOME_TIMEOUT_MS);
    const settle = (answer: boolean): void => {
      clearTimeout(timer);
      resolve(answer);
    };
    socket.onText = (text) => settle(isWelcome(text, proof));
    socket.onClose = () => settle(false);
  });
  if (isHost) return socket;
  socket.close();
  return null;
}

/**
 * Creates a nonce, and computes the proof with which the host must answer it. Needed only if the run file is from an
 * older Jetlab version and lacks these two values.
 */
async function ownProof({ token }: RunFile): Promise<{ nonce: string; proof: string }> {
  const { newToken, proofOf } = await import('./token.ts');
  const nonce = newToken();
  return { nonce, proof: proofOf(token, nonce) };
}

function isWelcome(text: string, proof: string): boolean {
  const frame = parseFrame(text);
  return frame?.t === 'welcome' && frame.proof === proof;
}

/** Parses a frame of the host; `null` if the text is not JSON. */
export function parseFrame(text: string): HostFrame | null {
  try {
    return JSON.parse(text) as HostFrame | null;
  } catch {
    return null;
  }
}
