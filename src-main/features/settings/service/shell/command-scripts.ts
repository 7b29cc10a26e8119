import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { posixWord } from '#basics/text/shell-word.ts';

/** Every script and line that Jetlab writes has this text. Jetlab replaces and removes no others. */
export const MARK = 'Written by Jetlab; `jetlab shell uninstall` removes it.';

/** The scripts that run the copy of Jetlab in `root`, by file name. Empty for a package without a fixed place. */
export function commandScripts(root: string, platform: NodeJS.Platform): Record<string, string> {
  const launcher = join(root, 'bin', 'jetlab.mjs');
  if (root.endsWith('app.asar')) {
    const packed = join(root, '..', 'bin', 'jetlab');
    return existsSync(packed) ? { jetlab: `#!/bin/sh\n# ${MARK}\nexec ${posixWord(packed)} "$@"\n` } : {};
  }
  return platform === 'win32' ? windowsScripts(launcher) : { jetlab: posixScript(launcher) };
}

function posixScript(launcher: string): string {
  return `#!/bin/sh
# ${MARK}
launcher=${posixWord(launcher)}
if [ ! -f "$launcher" ]; then
  echo "$launcher is gone. Run 'npx --no-install jetlab shell install' where Jetlab is now, or delete $0." >&2
  exit 1
fi
exec node "$launcher" "$@"
`;
}

/** PowerShell needs a script of its own: through cmd.exe, the `>` of a subject would redirect the output. */
function windowsScripts(launcher: string): Record<string, string> {
  const run = `node '${launcher.replaceAll("'", "''")}' @args`;
  const lines = {
    'jetlab.cmd': [`@rem ${MARK}`, '@chcp 65001 >nul', `@node "${launcher.replaceAll('%', '%%')}" %*`],
    'jetlab.ps1': [
      `\uFEFF# ${MARK}`,
      `if ($MyInvocation.ExpectingInput) { $input | ${run} } else { ${run} }`,
      'exit $LASTEXITCODE',
    ],
  };
  return Object.fromEntries(Object.entries(lines).map(([name, own]) => [name, `${own.join('\r\n')}\r\n`]));
}
