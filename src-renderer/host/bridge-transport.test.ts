import { expect, test } from 'vitest';
import type { HostFrame } from '#platform/protocol/wire.ts';
import { bridgeTransport } from './bridge-transport.ts';
import type { Connection } from './transport.ts';

test('reports that the connection to the lab of another process is lost, and when it is back', () => {
  let deliver: (text: string) => void = () => {};
  const say = (frame: HostFrame) => deliver(JSON.stringify(frame));
  const connections: Connection['at'][] = [];
  const frames: HostFrame[] = [];
  const bridge = {
    platform: 'linux',
    send: () => {},
    onFrame: (notify: typeof deliver) => ((deliver = notify), () => {}),
  };
  bridgeTransport(bridge).open({
    onConnection: ({ at }) => connections.push(at),
    onFrame: (frame) => frames.push(frame),
  });

  say({ t: 'reach', isOpen: false });
  say({ t: 'reach', isOpen: true });
  say({ t: 'answer', id: 1, ok: true, output: null });

  expect(connections).toEqual(['open', 'lost', 'open']);
  expect(frames.map(({ t }) => t)).toEqual(['answer']);
});
