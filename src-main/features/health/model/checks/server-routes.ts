import { ofNodes, passes, unreported, type Check } from '../check.ts';

export const serverRoutes: Check = {
  code: 'JETLAB_ROUTES',
  title: 'Servers without a route to each other',
  why: 'Messages do not go from server to server without a route, and replicas fall behind.',
  how: 'Both servers are in one cluster and answer, and neither of them reports a route to the other for 10 s.',
  severity: 'critical',
  mustLast: true,
  judge: ofNodes(({ name, routes, varz }, view) => {
    const { running } = view;
    if (routes === null || varz === null) return unreported(view, '/routez');
    const cluster = varz.cluster?.name;
    // Compare only servers of the same cluster: leaf nodes and servers behind a gateway are connected without routes.
    const cut = running.filter(
      (other) =>
        other.name !== name &&
        other.varz?.cluster?.name === cluster &&
        other.routes?.includes(name) === false &&
        !routes.includes(other.name),
    );
    if (!cluster) return passes({ cluster: 'none' });
    if (cut.length === 0) return passes({ 'Routes to': routes.join(' ') || 'no server' });
    const names = cut.map((other) => other.name).join(' and ');
    return {
      cause: `${name} has no route to ${names}.`,
      evidence: { 'Routes to': routes.join(', ') || 'no server' },
      effect: 'Clients on one side do not get what is published on the other side.',
      ways: ['Check the network between them', ['Look at the links of the lab', 'status']],
    };
  }),
};
