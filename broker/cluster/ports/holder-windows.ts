import { runTool } from './run-tool.ts';

/**
 * Finds the program on a port: `netstat` gives the pid, and `tasklist` the name. Both work without administrator
 * rights.
 */
export async function describeHolderOnWindows(port: number): Promise<string | null> {
  const pid =
    parseNetstat(await runTool('netstat', ['-ano', '-p', 'TCP']), port) ??
    parseNetstat(await runTool('netstat', ['-ano', '-p', 'TCPv6']), port);
  if (pid === null) return null;
  const name = parseTasklist(await runTool('tasklist', ['/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH']));
  return `${name ?? 'a program'} (pid ${pid})`;
}

/**
 * Finds the pid that listens on the port in the output of `netstat -ano`. Windows translates the state column
 * (LISTENING, ABHÖREN, …), so this looks for a foreign address with port 0 instead.
 */
export function parseNetstat(output: string, port: number): number | null {
  for (const line of output.split(/\r?\n/)) {
    const columns = line.trim().split(/\s+/);
    const [protocol, local, foreign] = columns;
    const pid = columns.at(-1);
    if (protocol !== 'TCP' || local === undefined || foreign === undefined || pid === undefined) continue;
    if (local.endsWith(`:${port}`) && foreign.endsWith(':0') && /^\d+$/.test(pid)) return Number(pid);
  }
  return null;
}

/**
 * Returns the process name from the output of `tasklist /FO CSV /NH`, such as `"nginx.exe","812","Services","0","9,876
 * K"`. Returns `null` if the output lists no process.
 */
export function parseTasklist(output: string): string | null {
  return /^"((?:[^"]|"")+)","\d+"/m.exec(output)?.[1] ?? null;
}
