import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatResult } from './format.ts';
import { planBalance } from './plan-balance.ts';
import { planDeparture, planFilling } from './plan-groups.ts';
import { resultOf } from './progress.ts';
import { groupName, type Survey, type SurveyedGroup } from './survey.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

function surveyOf(streams: readonly string[][], connected: string[]): Survey {
  const groups = streams.map((members, i): SurveyedGroup => {
    const up = members.filter((node) => connected.includes(node));
    return {
      ...groupName(null, `S${i}`, null),
      replicas: members.length,
      isDurable: true,
      tags: [],
      leader: up.length > members.length / 2 ? (up[0] ?? null) : null,
      members,
      current: up.slice(1),
      desired: null,
      copies: new Map(up.map((node) => [node, null])),
    };
  });
  const meta = { leader: connected[0] ?? null, members: NODES, current: [] };
  return {
    connected,
    answering: connected,
    partlyConnected: [],
    meta,
    room: new Map(),
    limits: { file: 100, memory: 100 },
    groups: new Map(groups.map((group) => [group.id, group])),
  };
}

test('a removal asks exactly when an acked message can be on no other running node', async () => {
  await fc.assert(
    fc.property(fc.subarray(NODES.slice(1)), fc.subarray(NODES), (others, connected) => {
      const members = ['n1', ...others];
      const subsets = members.reduce<string[][]>((all, node) => all.flatMap((set) => [set, [...set, node]]), [[]]);
      const majorities = subsets.filter((set) => set.length > members.length / 2);
      const canLose = majorities.some((set) => !set.some((node) => node !== 'n1' && connected.includes(node)));

      const [group] = planDeparture(surveyOf([members], connected), { node: 'n1', how: 'remove', recipients: [] });

      expect(['lost', 'at-risk'].includes(group?.outcome ?? '')).toBe(canLose);
    }),
  );
});

test.each([
  { after: 0, isLost: true },
  { after: 2, isLost: true },
  { after: 3, isLost: false },
])('a moved consumer whose ack floor goes from 3 to $after has isLost $isLost', ({ after, isLost }) => {
  const withConsumer = (node: string, ackFloor: number): Survey => {
    const survey = surveyOf([[node]], NODES);
    const consumers = [...survey.groups.values()].map((of) => ({
      ...of,
      ...groupName(null, of.stream, 'c'),
      ackFloor,
    }));
    return { ...survey, groups: new Map([...survey.groups, ...consumers.map((group) => [group.id, group] as const)]) };
  };
  const before = withConsumer('n1', 3);
  const planned = planDeparture(before, { node: 'n1', how: 'evacuate', recipients: [{ node: 'n2', names: ['n2'] }] });

  const { groups } = resultOf(planned, before, withConsumer('n2', after), false);

  expect(groups).toMatchObject([{ isLost: false }, { consumer: 'c', isLost }]);
});

test('a stream that a removal put at risk is not reported as whole', () => {
  const before = surveyOf([['n1', 'n2', 'n3']], ['n3', 'n4', 'n5']);
  const planned = planDeparture(before, { node: 'n1', how: 'remove', recipients: [{ node: 'n4', names: ['n4'] }] });

  const result = resultOf(planned, before, surveyOf([['n2', 'n3', 'n4']], NODES), true);

  expect(formatResult(result)).toContain('S0: n2, n3, n4, led by n2; it may have lost data');
});

test('the partial copy of an interrupted move is not given as the size of a loss', () => {
  const survey = surveyOf([['n1', 'n2']], ['n2', 'n3']);
  const counts = { num_subjects: 1, num_deleted: 0, consumer_count: 0 };
  const copies = new Map([['n2', { messages: 70, bytes: 700, first_seq: 1, last_seq: 70, ...counts }]]);
  const groups = new Map([...survey.groups].map(([id, group]) => [id, { ...group, replicas: 1, copies }]));

  const planned = planDeparture({ ...survey, groups }, { node: 'n1', how: 'remove', recipients: [] });

  expect(planned).toMatchObject([{ outcome: 'at-risk', messages: null, bytes: null }]);
});

test('a new node is promised only the streams whose max_bytes fit into the limit of a node', () => {
  const survey = surveyOf([['n1'], ['n2']], ['n1', 'n2']);
  const short = { replicas: 2, reserves: { storage: 'memory', bytes: 60 } } as const;
  const groups = new Map([...survey.groups].map(([id, group]) => [id, { ...group, ...short }]));

  expect(planFilling({ ...survey, groups }, { node: 'n3', names: ['n3'] })).toMatchObject([{ stream: 'S0' }]);
});

test('after balancing, no follower has two leaders fewer than the leader of its group', async () => {
  await fc.assert(
    fc.property(fc.array(fc.shuffledSubarray(NODES, { minLength: 1 }), { maxLength: 30, size: 'max' }), (streams) => {
      const planned = new Map(
        planBalance(surveyOf(streams, NODES)).map(({ stream, candidates }) => [stream, candidates[0]]),
      );

      const leaders = streams.map((members, i) => planned.get(`S${i}`) ?? members[0]);
      const count = (node?: string): number => leaders.filter((leader) => leader === node).length;
      streams.forEach((members, i) => {
        expect(members).toContain(leaders[i]);
        for (const node of members) expect(count(leaders[i]) - count(node)).toBeLessThan(2);
      });
    }),
  );
});

test('no choice of leaders is more even than the one that balancing plans', async () => {
  const unevenness = (leaders: readonly string[]): number =>
    NODES.reduce((sum, node) => sum + leaders.filter((leader) => leader === node).length ** 2, 0);
  const anyStreams = fc.array(fc.shuffledSubarray(NODES, { minLength: 1, maxLength: 3 }), {
    maxLength: 7,
    size: 'max',
  });
  await fc.assert(
    fc.property(anyStreams, (streams) => {
      const choices = streams.reduce<string[][]>(
        (all, members) => all.flatMap((leaders) => members.map((node) => [...leaders, node])),
        [[]],
      );

      const planned = planBalance(surveyOf(streams, NODES));

      const leaders = streams.map(
        ([first = ''], i) => planned.find(({ stream }) => stream === `S${i}`)?.candidates[0] ?? first,
      );
      expect(unevenness(leaders)).toBe(Math.min(...choices.map(unevenness)));
    }),
  );
});

test('removing the dead target of a move risks nothing while the origin leads, which can get the replica back', () => {
  const survey = surveyOf([['n1', 'n2']], ['n1', 'n3']);
  const moving = { replicas: 1, leader: 'n1', desired: { members: ['n2'], status: null } };
  const groups = new Map([...survey.groups].map(([id, group]) => [id, { ...group, ...moving }]));
  const recipients = survey.connected.map((node) => ({ node, names: [node] }));

  const planned = planDeparture({ ...survey, groups }, { node: 'n2', how: 'remove', recipients });

  expect(planned).toMatchObject([{ outcome: 'moves', candidates: ['n1', 'n3'] }]);
});
