import { quoteFor } from '#basics/text/shell-word.ts';

const NAMES = ['NODE_OPTIONS', 'NODE_EXTRA_CA_CERTS'] as const;

/**
 * Sets the shell quoting style for this operating system, and restores the Node environment variables that a packaged
 * app removes. The command line and each host call it first.
 */
export function prepareProcess(): void {
  quoteFor(process.platform === 'win32' ? 'windows' : 'posix');
  restoreNodeVariables(process.env);
}

/**
 * Restores `NODE_OPTIONS` and `NODE_EXTRA_CA_CERTS` for the programs that Jetlab starts, and makes this process trust
 * the extra certificate authorities. The packaged app's executable removes both variables at its start, to prevent code
 * injection. So the `jetlab` command passes copies of them with the prefix `JETLAB_`.
 */
function restoreNodeVariables(env: NodeJS.ProcessEnv): void {
  for (const name of NAMES) {
    const value = env[`JETLAB_${name}`];
    if (!value || env[name] !== undefined) continue;
    env[name] = value;
    if (name === 'NODE_EXTRA_CA_CERTS') trustAuthorities(value);
  }
}

/**
 * Makes TLS connections trust the certificate authorities in a file. A file that cannot be used causes only a warning,
 * as in Node.
 */
function trustAuthorities(file: string): void {
  try {
    // Not imported statically, because loading TLS would slow down every command.
    const tls = process.getBuiltinModule('node:tls');
    const text = process.getBuiltinModule('node:fs').readFileSync(file, 'utf8');
    const extra = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
    if (extra === null) throw new Error('it has no certificate in PEM format');
    tls.setDefaultCACertificates([...tls.getCACertificates('default'), ...extra]);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    console.error(`Jetlab ignores NODE_EXTRA_CA_CERTS (${file}): ${reason}.`);
  }
}
