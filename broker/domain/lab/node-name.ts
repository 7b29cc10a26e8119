/** The name of a node: n1, n2 and so on. A node that joins later gets a number that the lab has never had. */
export const NODE_NAME = /^n[1-9]\d{0,3}$/;

/**
 * Whether a peer name is a node's name, and not the placeholder "Server name unknown at this time (peerID: …)"
 * (`server/jetstream_cluster.go`, clusterInfo).
 */
export function isNodeName(name: string): boolean {
  return NODE_NAME.test(name);
}

/** Orders nodes by their number, so that n9 comes before n10. */
export function compareNodes(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}
