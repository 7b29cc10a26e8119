import type { SpawnOptions } from 'node:child_process';
import { runQuietly, type Ended } from '../console/run.ts';

/** Runs `program` with the arguments in `rest`, as if a user had typed that command line into this shell. */
type Shell = (program: string, rest: string, options: SpawnOptions) => Promise<Ended>;

/** Node's own choice of a shell: cmd.exe on Windows, sh elsewhere. */
const systemShell: Shell = (program, rest, options) =>
  runQuietly(`"${program}" ${rest}`, [], { ...options, shell: true });

function powerShell(name: string): Shell {
  return (program, rest, options) => {
    const script = `$ErrorActionPreference = 'Stop'; & '${program.replaceAll("'", "''")}' ${rest}; exit $LASTEXITCODE`;
    // Pass the script in base64, so that its quotes reach PowerShell unchanged.
    const encoded = Buffer.from(script, 'utf16le').toString('base64');
    return runQuietly(name, ['-NoProfile', '-NonInteractive', '-EncodedCommand', encoded], options);
  };
}

/** The shells that users of this system have, by name. The two PowerShells pass arguments in different ways. */
export const SHELLS: Readonly<Record<string, Shell>> =
  process.platform === 'win32'
    ? { cmd: systemShell, powershell: powerShell('powershell.exe'), pwsh: powerShell('pwsh.exe') }
    : { sh: systemShell };
