import { dial, TcpTarget, type Peer } from '#broker/testing/tcp.ts';
import { Link, type LinkSpec } from '../index.ts';
import type { LinkOptions } from '../link.ts';

/** A link on a free port for a test; `await using` closes it. */
export async function openTestLink(
  spec: Partial<LinkSpec> & { targetPort: number },
  options?: LinkOptions,
): Promise<Link & AsyncDisposable> {
  const link = await Link.open({ id: 'n1-n2', kind: 'client', listenPort: 0, ...spec }, options);
  return Object.assign(link, { [Symbol.asyncDispose]: () => link.close() });
}

export interface Pair extends AsyncDisposable {
  link: Link;
  target: TcpTarget;
  dialer: Peer;
  server: Peer;
}

/** A link in mode `pass` with one connection, and both ends of it. */
export async function openPair(): Promise<Pair> {
  const target = await TcpTarget.listen();
  const link = await openTestLink({ targetPort: target.port });
  const dialer = await dial(link.port);
  const server = await target.peer();
  const dispose = async () => {
    dialer[Symbol.dispose]();
    await link.close();
    await target[Symbol.asyncDispose]();
  };
  return { link, target, dialer, server, [Symbol.asyncDispose]: dispose };
}
