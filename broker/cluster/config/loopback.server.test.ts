import { once } from 'node:events';
import { connect } from 'node:net';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { ConfiguredServer } from '#broker/testing/configured-server.ts';
import { until } from '#broker/testing/index.ts';
import { checkAdditions } from './additions.ts';
import { bindToLoopback } from './loopback.ts';

/**
 * Different ways to write a listener's port without a public host. Each entry is a pair: the variable definitions, then
 * the fields of the listener block. With port -1, the system chooses a free port.
 */
const addresses = fc.constantFrom(
  ['', 'port: -1'],
  ['', 'Port = -1'],
  ['', '"port": -1'],
  ['', 'listen: -1'],
  ['', 'listen: ":-1"'],
  ['', "LISTEN ':-1'"],
  ['', 'host: "", port: -1'],
  ['', 'net: localhost\nlisten: -1'],
  ['ADDRESS = ":-1"\n', 'listen: $ADDRESS'],
  ['NUMBER = -1\n', '# host: "0.0.0.0"\nport: $NUMBER'],
);
const blocks = fc.constantFrom(
  ['mqtt', ''],
  ['MQTT', ''],
  ['websocket', ', no_tls: true'],
  ['ws', '\nno_tls: true'],
  ['leafnodes', ''],
  ['leaf', ''],
);
const layouts = fc.constantFrom(
  (name: string, inside: string) => `${name} { ${inside} }`,
  (name: string, inside: string) => `debug: false; ${name}: {\r\n  ${inside}\r\n}`,
  (name: string, inside: string) => `"${name}" = { // a comment {\n${inside}\n}`,
  (name: string, inside: string) => `BLOCK = { ${inside} }\n${name}: $BLOCK`,
);

/** Whether the port answers on 127.0.0.2. On Linux, an answer there shows that the port is open on every interface. */
async function answersElsewhere(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.2');
  const isOpen = await once(socket, 'connect').then(
    () => true,
    () => false,
  );
  socket.destroy();
  return isOpen;
}

async function isExposed(text: string): Promise<boolean> {
  await using server = await ConfiguredServer.start(`server_name: n1\n${text}`);
  const listening = /Listening for (?:MQTT|websocket|leafnode) .*:(\d+)$/m;
  const port = await until('the listener is open', () => listening.exec(server.log())?.[1]);
  return await answersElsewhere(Number(port));
}

test.runIf(process.platform === 'linux')('a listener without a host answers on 127.0.0.1 only', async () => {
  expect(await isExposed('mqtt { port: -1 }')).toBe(true);

  await fc.assert(
    fc.property(addresses, blocks, layouts, async ([variables, address], [name, more], layout) => {
      const text = variables + layout(name, address + more);
      const bound = bindToLoopback(text);

      expect(checkAdditions(text)).toBeNull();
      expect(bound.split('\n')).toHaveLength(text.split('\n').length);
      expect(await isExposed(bound)).toBe(false);
    }),
    { numRuns: caseCount(30), endOnFailure: true },
  );
});

test.each(['mqtt { listen: "0.0.0.0:1883" }', 'mqtt { host: 0.0.0.0, port: 1883 }', 'leafnodes { remotes: [] }'])(
  'leaves %s as it is',
  (text) => expect(bindToLoopback(text)).toBe(text),
);
