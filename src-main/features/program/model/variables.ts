import type { LoginHelp } from '#features/codegen/model/login/login-help.ts';

/** The variables that give a program its login. They have the names that the `nats` command line reads. */
export function loginVariables({ user, password, creds, nkey, ca, cert, key }: LoginHelp): Record<string, string> {
  const all = {
    NATS_USER: user,
    NATS_PASSWORD: password,
    NATS_CREDS: creds,
    NATS_NKEY: nkey,
    NATS_CA: ca,
    NATS_CERT: cert,
    NATS_KEY: key,
  };
  return Object.fromEntries(Object.entries(all).flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
}

/**
 * The whole environment of a program. A login of the user's shell is left out, because it is meant for other servers.
 *
 * @param own the `env` of the program, in which `${NAME}` is the value of another variable
 */
export function environmentOf(
  shell: Record<string, string | undefined>,
  ofLab: Record<string, string>,
  own: Record<string, string>,
): Record<string, string> {
  const isLogin = (name: string) => /^NATS_(?:USER|PASSWORD|TOKEN|CREDS|NKEY|CA|CERT|KEY|CONTEXT)$/.test(name);
  const kept = Object.entries(shell).flatMap(([name, value]) =>
    value === undefined || isLogin(name) ? [] : [[name, value]],
  );
  // Python holds its output back while that goes to a pipe.
  const base: Record<string, string> = { PYTHONUNBUFFERED: '1', ...Object.fromEntries(kept), ...ofLab };
  for (const [name, value] of Object.entries(own))
    base[name] = value.replaceAll(/\$\{(\w+)\}/g, (_, other: string) => base[other] ?? shell[other] ?? '');
  return base;
}
