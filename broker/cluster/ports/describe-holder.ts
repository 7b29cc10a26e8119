import { describeHolderOnLinux } from './holder-linux.ts';
import { describeHolderOnMac } from './holder-mac.ts';
import { describeHolderOnWindows } from './holder-windows.ts';

/**
 * Names the process that listens on the port, such as "nginx (pid 812)". Returns `null` if nothing listens, or if the
 * operating system hides the process from this user. Never signals a process and never throws.
 */
export async function describeHolder(port: number): Promise<string | null> {
  const describe = byPlatform[process.platform];
  if (describe === undefined) return null;
  return describe(port).catch(() => null);
}

/** Each platform has its own way to list sockets. */
const byPlatform: Partial<Record<NodeJS.Platform, (port: number) => Promise<string | null>>> = {
  linux: describeHolderOnLinux,
  darwin: describeHolderOnMac,
  win32: describeHolderOnWindows,
};
