import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { programName } from '../program/program-name.ts';
import { PINNED_VERSION } from '../program/server-version.ts';
import { pickArchive } from '../sources/official-release.ts';

/** The name of the official archive for this machine. */
export function archiveName(version = PINNED_VERSION): string {
  const stem = `nats-server-v${version}`;
  const sums = ['linux', 'darwin', 'windows'].flatMap((os) =>
    ['amd64', 'arm64'].map((arch) => `${'ab'.repeat(32)}  ${stem}-${os}-${arch}.tar.gz`),
  );
  return pickArchive(sums.join('\n'), process, version).name;
}

/**
 * Starts an HTTP server on loopback that serves a fake nats-server release for this machine. `program` is the content
 * of the binary in the archive.
 */
export async function publishRelease(
  program: string | Buffer,
  { sums, version = PINNED_VERSION }: { sums?: string; version?: string } = {},
) {
  const name = archiveName(version);
  const archive = gzipSync(tar(`nats-server-v${version}/${programName()}`, Buffer.from(program)), { level: 1 });
  const published = sums ?? `${createHash('sha256').update(archive).digest('hex')}  ${name}\n`;
  const server = createServer((request, response) => {
    if (request.url === `/v${version}/SHA256SUMS`) response.end(published);
    else if (request.url === `/v${version}/${name}`) response.end(archive);
    else response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function tar(name: string, bytes: Buffer): Buffer {
  const header = Buffer.alloc(512);
  header.write(name, 0);
  header.write(`${bytes.length.toString(8).padStart(11, '0')}\0`, 124);
  header.write('        ', 148);
  header.write('0', 156);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148);
  return Buffer.concat([header, bytes, Buffer.alloc((512 - (bytes.length % 512)) % 512), Buffer.alloc(1024)]);
}
