import { absentNodes, ofCluster, passes, unreported, type Check } from '../check.ts';

export const metaLeaders: Check = {
  code: 'META_002',
  title: 'Servers that disagree on the meta leader',
  why: 'The meta leader creates and places all streams and consumers. There must be one.',
  how: 'For 10 s, servers of one JetStream domain name different leaders in meta_cluster of /jsz.',
  severity: 'critical',
  mustLast: true,
  judge: ofCluster((view) => {
    const { running } = view;
    const reported = running.flatMap(({ name, jsz, isOfLeaders }) =>
      jsz === null || isOfLeaders
        ? []
        : [{ name, domain: jsz.config?.domain ?? '', leader: jsz.meta_cluster && (jsz.meta_cluster.leader ?? 'none') }],
    );
    if (reported.length === 0) return unreported(view, '/jsz');
    // Compare the leaders within each domain, because a leaf node with its own domain has its own meta leader. A single
    // server has none.
    const domains = Map.groupBy(
      reported.filter(({ leader }) => leader !== null),
      ({ domain }) => domain,
    );
    const split = [...domains.values()].find((all) => new Set(all.map(({ leader }) => leader)).size > 1);
    if (split === undefined && reported.length < running.length + absentNodes(view).length)
      return unreported(view, '/jsz');
    if (split === undefined)
      return passes(
        Object.fromEntries(reported.map(({ name, leader }) => [`Leader for ${name}`, leader ?? 'no cluster'])),
      );
    const named = split.map(({ name, leader }) => [name, leader ?? 'none'] as const);
    return {
      cause: 'The servers name different meta leaders.',
      evidence: Object.fromEntries(named),
      effect: 'Requests to create or change streams can fail.',
      ways: ['Check the routes between the servers', ['Elect a new leader', 'stepdown', 'meta']],
    };
  }),
};
