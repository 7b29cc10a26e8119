import { lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** As many links as Linux follows. */
const MAX_LINKS = 40;

/**
 * Returns the user id of somebody else who decides what a file has: its owner, or the owner of a link that leads to it.
 * `null` if all belong to this user or to root, if the file is missing, and on Windows, where Node knows no owners.
 */
export function otherOwner(file: string): number | null {
  const user = process.geteuid?.();
  if (user === undefined) return null;
  // Under sudo, the files of the user who typed it are trusted too, as in git.
  const trusted = [0, user === 0 ? Number(process.env['SUDO_UID'] ?? 0) : user];
  return ownersOf(file).find((owner) => !trusted.includes(owner)) ?? null;
}

function ownersOf(file: string): number[] {
  const owners: number[] = [];
  try {
    owners.push(statSync(file).uid);
    for (let path = file; lstatSync(path).isSymbolicLink() && owners.length <= MAX_LINKS;) {
      owners.push(lstatSync(path).uid);
      path = resolve(realpathSync(dirname(path)), readlinkSync(path));
    }
  } catch {
    // A missing file has no owner.
  }
  return owners;
}
