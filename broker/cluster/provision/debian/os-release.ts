/** The fields of /etc/os-release that Jetlab needs (freedesktop.org, os-release(5)). */
export interface OsRelease {
  id: string;
  codename: string | null;
}

export function parseOsRelease(text: string): OsRelease {
  const fields = new Map<string, string>();
  for (const line of text.split('\n')) {
    const match = /^([A-Z_]+)=(?:"(.*)"|'(.*)'|(.*))$/.exec(line.trim());
    if (match?.[1] !== undefined) fields.set(match[1], match[2] ?? match[3] ?? match[4] ?? '');
  }
  return { id: fields.get('ID') ?? '', codename: fields.get('VERSION_CODENAME') ?? null };
}

/** True only for Debian itself. Derivatives such as Ubuntu have their own archives with other suites. */
export function isDebian(release: OsRelease): boolean {
  return release.id === 'debian';
}
