import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { ProcessGroup } from './process-group.ts';
import { ownerByLsof, ownerOfSocket } from './socket-owner.ts';

const hasLsof = spawnSync('lsof', ['-v']).error === undefined;

test.each([ownerOfSocket, ...(hasLsof ? [ownerByLsof] : [])])(
  '%o finds the child of a shell that has connected',
  async (ownerOf) => {
    await using server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port: to } = server.address() as AddressInfo;
    const script = `net.connect(${to}, '127.0.0.1').write(String(process.pid))`;
    const line = `"${process.execPath}" -e "${script}" && exit`;
    const group = new ProcessGroup({ words: [line], isShellLine: true, env: process.env }, { output() {} });
    const [socket] = (await once(server, 'connection')) as [Socket];
    const [pid] = (await once(socket, 'data')) as [Buffer];
    const dialed = { from: socket.remotePort ?? 0, to };

    const owners = [
      await ownerOf(dialed, [group.pid ?? 0]),
      await Promise.resolve(ownerOf(dialed, [2 ** 22 - 1])).catch(() => null),
    ];
    await group.stop();
    socket.destroy();

    expect(owners).toEqual([{ pid: Number(pid), group: group.pid }, null]);
  },
);
