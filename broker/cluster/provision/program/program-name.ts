/** The file name of the nats-server binary on a platform. */
export function programName(platform: NodeJS.Platform = process.platform): string {
  return platform === 'win32' ? 'nats-server.exe' : 'nats-server';
}
