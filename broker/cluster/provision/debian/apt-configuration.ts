/**
 * Returns an apt.conf that keeps apt's state, lists, cache and sources in `dir`. apt reads it after the machine's own
 * configuration, so the machine's proxy settings still apply.
 */
export function aptConfiguration(dir: string): string {
  return [
    `Dir::State "${dir}/state";`,
    `Dir::State::lists "${dir}/lists";`,
    `Dir::State::status "${dir}/state/status";`,
    `Dir::Cache "${dir}/cache";`,
    `Dir::Etc::sourcelist "${dir}/sources.list";`,
    `Dir::Etc::sourceparts "-";`,
    `Dir::Etc::preferences "-";`,
    `Dir::Etc::preferencesparts "-";`,
    `Acquire::Languages "none";`,
    `Acquire::Retries "1";`,
    `Acquire::http::Timeout "15";`,
    `Acquire::https::Timeout "15";`,
    // Turns off apt's sandbox user: run as root, apt would download as the user _apt, who cannot write to a private
    // folder.
    `APT::Sandbox::User "";`,
    `APT::Get::AllowUnauthenticated "false";`,
    `Acquire::AllowInsecureRepositories "false";`,
    '',
  ].join('\n');
}

/**
 * Returns a sources.list for one suite. Without Debian's keyring, apt checks signatures with the keys that the machine
 * trusts for all sources.
 */
export function sourcesList(source: { mirror: string; suite: string; keyring: string | null }): string {
  const options = source.keyring === null ? '' : `[signed-by=${source.keyring}] `;
  return `deb ${options}${source.mirror} ${source.suite} main\n`;
}
