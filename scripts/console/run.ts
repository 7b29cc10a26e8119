import { spawn, type SpawnOptions } from 'node:child_process';

export interface Ended {
  /** The exit code. It is 128 or more if a signal ended the program, and 127 if the program could not be started. */
  code: number;
  /** The program's stdout and stderr, interleaved. Empty if the program wrote directly to the terminal. */
  output: string;
}

/** Runs a program and returns its output. Never rejects. */
export function runQuietly(program: string, args: string[], options: SpawnOptions = {}): Promise<Ended> {
  const child = spawn(program, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const parts: Buffer[] = [];
  child.stdout?.on('data', (part: Buffer) => parts.push(part));
  child.stderr?.on('data', (part: Buffer) => parts.push(part));
  return new Promise((resolve) => {
    child.on('error', (error) => resolve({ code: 127, output: error.message }));
    child.on('close', (code, signal) =>
      resolve({ code: codeOf(code, signal), output: Buffer.concat(parts).toString() }),
    );
  });
}

/** Runs a program that writes to this terminal. Never rejects. */
export function runVisibly(program: string, args: string[], options: SpawnOptions = {}): Promise<number> {
  const child = spawn(program, args, { ...options, stdio: 'inherit' });
  return new Promise((resolve) => {
    child.on('error', (error) => {
      console.error(`Cannot run ${program}: ${error.message}.`);
      resolve(127);
    });
    child.on('close', (code, signal) => resolve(codeOf(code, signal)));
  });
}

function codeOf(code: number | null, signal: NodeJS.Signals | null): number {
  return code ?? (signal === 'SIGINT' ? 130 : 143);
}
