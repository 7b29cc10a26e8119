/** The name of a node: n1, n2 and so on. A node that joins later gets a number that the lab has never had. */
export const NODE_NAME = /^n[1-9]\d{0,3}$/;

/**
 * Whether a peer name is a node's name, and not the placeholder "Server name unknown at this time (peerID: …)"
 * (`server/jetstream_cluster.go`, clusterInfo).
 */
export function isNodeName(name: string): boolean {
  return NODE_NAME.test(name);
}

let collator: Intl.Collator | undefined;

/** Orders nodes by their number, so that n9 comes before n10. */
export function compareNodes(a: string, b: string): number {
  // The lab's own names need no collator, whose first use loads the locale data.
  if (isNodeName(a) && isNodeName(b)) return Number(a.slice(1)) - Number(b.slice(1));
  return (collator ??= new Intl.Collator('en', { numeric: true })).compare(a, b);
}
