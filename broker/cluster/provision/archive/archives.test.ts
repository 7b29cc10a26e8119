import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { ArchiveError } from './archive-entry.ts';
import { readTarGzEntry } from './tar-entry.ts';
import { readZipEntry } from './zip-entry.ts';

const program = Buffer.from('program bytes '.repeat(100));

test('reads the program from any folder of a tar.gz', async () => {
  const archive = gzipSync(
    Buffer.concat([
      tarEntry('nats-server-v2.15.1/', Buffer.alloc(0), '5'),
      tarEntry('nats-server-v2.15.1/README.md', Buffer.from('read me')),
      tarEntry('nats-server-v2.15.1/nats-server', program),
      Buffer.alloc(1024),
    ]),
  );

  expect(await readTarGzEntry(archive, 'nats-server')).toEqual(program);
});

test('does not mistake a folder with the same name for the program', async () => {
  const archive = gzipSync(Buffer.concat([tarEntry('nats-server', Buffer.alloc(0), '5'), Buffer.alloc(1024)]));

  await expect(readTarGzEntry(archive, 'nats-server')).rejects.toThrow('does not contain nats-server');
});

test('refuses an incomplete or damaged tar.gz', async () => {
  const tar = Buffer.concat([tarEntry('nats-server', program), Buffer.alloc(1024)]);
  const changed = Buffer.from(tar);
  changed[3] = 0x78;

  await expect(readTarGzEntry(gzipSync(tar).subarray(0, 60), 'nats-server')).rejects.toThrow(ArchiveError);
  await expect(readTarGzEntry(gzipSync(tar.subarray(0, 700)), 'nats-server')).rejects.toThrow('incomplete');
  await expect(readTarGzEntry(gzipSync(changed), 'nats-server')).rejects.toThrow('damaged');
});

test.each([0, 8])('reads the program from a zip with compression method %i', (method) => {
  const archive = zip([
    { name: 'nats-server-v2.15.1/README.md', bytes: Buffer.from('read me'), method },
    { name: 'nats-server-v2.15.1/nats-server.exe', bytes: program, method },
  ]);

  expect(Buffer.from(readZipEntry(archive, 'nats-server.exe'))).toEqual(program);
});

test('refuses a zip that is incomplete or without the program', () => {
  const archive = zip([{ name: 'nats-server.exe', bytes: program, method: 0 }]);

  expect(() => readZipEntry(archive.subarray(0, 200), 'nats-server.exe')).toThrow('incomplete');
  expect(() => readZipEntry(archive, 'nats-server')).toThrow('does not contain nats-server');
});

function tarEntry(name: string, bytes: Buffer, type = '0'): Buffer {
  const header = Buffer.alloc(512);
  header.write(name, 0);
  header.write('0000755\0', 100);
  header.write(`${bytes.length.toString(8).padStart(11, '0')}\0`, 124);
  header.write('        ', 148);
  header.write(type, 156);
  header.write('ustar\x0000', 257);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148);
  return Buffer.concat([header, bytes, Buffer.alloc((512 - (bytes.length % 512)) % 512)]);
}

/** Builds a zip as Go's archive/zip does: with data descriptors, and without sizes in the local headers. */
function zip(files: { name: string; bytes: Buffer; method: number }[]): Uint8Array {
  return zipSync(
    Object.fromEntries(files.map(({ name, bytes, method }) => [name, [bytes, { level: method ? 6 : 0 }]])),
  );
}
