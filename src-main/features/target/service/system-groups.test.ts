import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/index.ts';
import { systemGroups } from './system-groups.ts';

const report = (name: string, leader?: string) => ({
  name,
  jsz: Jsz.parse({ meta_cluster: { name: 'shop', leader, cluster_size: 3 } }),
});
const metaOf = (answers: Parameters<typeof systemGroups>[0]) =>
  systemGroups(answers).map(({ leader, replicas, quorum, members }) => ({
    leader,
    replicas,
    held: quorum.held,
    members: members.map(({ node }) => node),
  }));

test('a leader that does not answer leads on, as long as its followers hear from it', () => {
  const slow = { name: 'n1', jsz: null };

  expect(metaOf([slow, report('n2', 'n1'), report('n3', 'n1')])).toEqual([
    { leader: 'n1', replicas: 3, held: true, members: ['n1', 'n2', 'n3'] },
  ]);
  expect(metaOf([slow, report('n2'), report('n3')])).toEqual([
    { leader: null, replicas: 3, held: false, members: ['n2', 'n3'] },
  ]);
});
