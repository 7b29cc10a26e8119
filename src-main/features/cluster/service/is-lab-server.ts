import type { LabService } from './lab-service.ts';

const LOOPBACK = /^(?:[a-z]+:\/\/)?(?:localhost|127\.0\.0\.1):(\d+)$/;

/**
 * Whether a connection is to the running lab. The id decides, because a forwarded port can lead from any local address
 * to production.
 *
 * @param id the id that the connected server has sent
 * @param urls the addresses of the connection. A client moves between several, so then each must be one of the lab
 */
export async function isLabServer(lab: LabService, { id, urls }: { id: string; urls: string[] }): Promise<boolean> {
  const ports = lab.status.snapshot.value.nodes.flatMap(({ ports: { client, inherited = [] } }) => [
    client,
    ...inherited,
  ]);
  if (urls.length > 1 && !urls.every((url) => ports.includes(Number(LOOPBACK.exec(url)?.[1])))) return false;
  const pollers = [...(lab.runOrNull?.pollers.values() ?? [])];
  const servers = await Promise.all(pollers.map(async ({ answering }) => answering?.varz().catch(() => null)));
  return servers.some((varz) => varz?.server_id === id);
}
