import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CALLOUT_FILES, calloutPassword, ownIssuer } from './callout.ts';
import { keyOf, seedOf } from './keys.ts';
import { LAB_ACCOUNT, LAB_USER } from './model/access.ts';
import { CALLOUT_ACCOUNT, CALLOUT_USER } from './model/callout.ts';
import { accountsOf, loginOf, type AccountExtras, type LabAccess } from './model/lab-access.ts';
import { credentialsOf, sentinelCredentials } from './operator.ts';

/** The folder with certificates, credentials files and seeds, relative to the folder of the lab. */
export const ACCESS_FOLDER = 'access';

/**
 * Joins a folder and a file name with the separator that the folder uses. `node:path` would use the separator of this
 * machine, but a test on Linux can pass a Windows folder.
 */
export function fileIn(dir: string, name: string): string {
  const separator = /^[A-Za-z]:\\|^\\\\/.test(dir) ? '\\' : '/';
  return dir.endsWith(separator) ? dir + name : dir + separator + name;
}

/** Returns the name of the user's credentials file or NKey seed file, or `null` if the user logs in with a password. */
export function loginFile(access: LabAccess, user: string): string | null {
  const safe = encodeURIComponent(user).replaceAll(/[!'()*~]/g, (letter) => `%${letter.charCodeAt(0).toString(16)}`);
  if (access.mode === 'operator') return `${safe}.creds`;
  return loginOf(access, user).login === 'nkey' ? `${safe}.nk` : null;
}

/**
 * Writes the files that servers and clients need: certificates, credentials and seeds. Deletes the files of removed
 * users and of a replaced certificate authority. Only the owner of the files can read them.
 */
export async function writeAccessFiles(dir: string, extras: AccountExtras, access: LabAccess): Promise<void> {
  const files = accessFiles(extras, access);
  if (files.size === 0) return rm(dir, { recursive: true, force: true });
  await mkdir(dir, { recursive: true, mode: 0o700 });
  const old = (await readdir(dir)).filter((name) => !files.has(name));
  await Promise.all([
    ...old.map((name) => rm(join(dir, name), { force: true })),
    ...[...files].map(([name, text]) => writeFile(join(dir, name), text, { mode: 0o600 })),
  ]);
}

function accessFiles(extras: AccountExtras, access: LabAccess): Map<string, string> {
  const files = new Map<string, string>();
  const { certificates } = access;
  if (certificates !== null && access.encryption !== 'none') {
    files.set('ca.pem', certificates.ca).set('server.pem', certificates.server);
    files.set('server-key.pem', certificates.serverKey);
  }
  if (certificates !== null && access.encryption === 'mutual') {
    files.set('client.pem', certificates.client).set('client-key.pem', certificates.clientKey);
  }
  for (const { name: account, roles } of accountsOf(extras, access)) {
    for (const user of [...(account === LAB_ACCOUNT ? [LAB_USER] : []), ...roles.map(({ name }) => name)]) {
      const file = loginFile(access, user);
      if (file !== null) files.set(file, loginText(access, account, user));
    }
  }
  return new Map([...files, ...calloutFiles(access)]);
}

function* calloutFiles(access: LabAccess): Generator<[name: string, text: string]> {
  if (!access.callout) return;
  if (access.callout.issuer === undefined) yield [CALLOUT_FILES.issuer, seedOf(ownIssuer(access))];
  if (access.mode === 'operator') {
    yield [CALLOUT_FILES.creds, credentialsText(credentialsOf(access, CALLOUT_ACCOUNT, CALLOUT_USER, true))];
    yield [CALLOUT_FILES.sentinel, credentialsText(sentinelCredentials(access))];
  } else yield [CALLOUT_FILES.password, calloutPassword(access)];
}

function loginText(access: LabAccess, account: string, user: string): string {
  if (access.mode !== 'operator') return seedOf(keyOf(access.root, 'user', user));
  return credentialsText(credentialsOf(access, account, user, user === LAB_USER));
}

function credentialsText({ jwt, seed }: { jwt: string; seed: string }): string {
  return `-----BEGIN NATS USER JWT-----
${jwt}
------END NATS USER JWT------

************************* IMPORTANT *************************
Whoever has the seed below can log in as this user.

-----BEGIN USER NKEY SEED-----
${seed}
------END USER NKEY SEED------
`;
}
