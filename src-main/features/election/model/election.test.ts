import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { readRaftMessage } from '#broker/cluster/raft/model/election/raft-message.ts';
import { explainElection } from './explain.ts';
import { locateMessage } from './locate-message.ts';
import { observe, NOTHING_OBSERVED, type Observation } from './observe.ts';
import type { GroupFacts, ObservedMessage } from './observed.ts';
import { electionSteps } from './steps.ts';

const NAMES: Record<string, NodeName> = { fjFyEjc1: 'n1', '44jzkV9D': 'n2', BXScrY9i: 'n3' };
const FACTS = { group: 'stream/ORDERS', members: ['n1', 'n2', 'n3'], needed: 2, down: [], logs: [] };

/**
 * Loads Raft messages that were recorded on three connections to a real cluster. Each line has the time, server,
 * subject, reply subject and first payload bytes.
 */
function recorded(name: string): ObservedMessage[] {
  const lines = readFileSync(join(import.meta.dirname, 'testdata', `${name}.txt`), 'utf8')
    .trim()
    .split('\n');
  const owners = new Map<string, NodeName>();
  return lines.flatMap((line) => {
    const [at = '', on = '', subject = '', reply = '', hex = ''] = line.split(' ');
    const message = readRaftMessage(subject, Buffer.from(hex, 'hex'));
    if (message === null) throw new Error(`not readable: ${line}`);
    const sender = message.kind === 'append' ? message.leader : message.kind === 'request' && message.candidate;
    if (sender) owners.set(reply, NAMES[sender] ?? '');
    const place = { on, at: Number(at), to: owners.get(subject) ?? null, hasReply: reply !== '-' };
    return locateMessage(message, { ...place, nameOf: (peer) => NAMES[peer] ?? null }) ?? [];
  });
}

function observedOf(messages: readonly ObservedMessage[], facts: Partial<GroupFacts> = {}): Observation {
  return messages.reduce<Observation>(
    (state, message) => observe(state, message, () => ({ ...FACTS, ...facts })),
    NOTHING_OBSERVED,
  );
}

/** Returns the steps of the replay as lines of text, each with the milliseconds since the first step. */
function story(messages: readonly ObservedMessage[], facts: Partial<GroupFacts> = {}): string[] {
  const { election } = observedOf(messages, facts);
  const steps = election ? electionSteps(election) : [];
  return steps.map(({ at, sentence, isOrderKnown }) => {
    const after = Math.round(at - (steps[0]?.at ?? 0));
    return `${after}${isOrderKnown ? '' : ' ?'} ${sentence}`;
  });
}

test('tells the election after the kill of a leader', () => {
  expect(story(recorded('killed-leader'), { down: [{ node: 'n3', at: 1_224, isPaused: false }] }))
    .toMatchInlineSnapshot(`
    [
      "0 n3 leads in term 1. The last heartbeat reaches n1 and n2.",
      "0 n1 hears no leader for 4.1 s. n3 has been down for 3.9 s.",
      "4149 n1 votes for itself and asks for votes in term 2. Its log ends at entry 21 of term 1. n2 hears it. n3 is down.",
      "4160 n2 gives n1 its vote for term 2.",
      "4160 n1 has 2 of 3 votes, its own included, and needs 2. It leads in term 2. Its first message reaches n2.",
      "4167 n2 has stored entry 22. With n1, 2 nodes have it: it is committed.",
    ]
  `);
});

test('tells why a follower that was cut off throws the leader over when it is back', () => {
  expect(story(recorded('healed-follower'))).toMatchInlineSnapshot(`
    [
      "0 n1 leads in term 2. A heartbeat reaches n2 and n3.",
      "0 n2 hears no leader for 9.0 s.",
      "8986 n2 votes for itself and asks for votes in term 3. Its log ends at entry 22 of term 2. No other node hears it.",
      "8986 n2 has 1 of 3 votes in term 3, its own included, and needs 2. It waits 8.0 s and asks again.",
      "16936 n2 votes for itself and asks for votes in term 4. Its log ends at entry 22 of term 2. No other node hears it.",
      "24000 n1 leads in term 2. A heartbeat reaches n2 and n3.",
      "24000 n2 refuses the heartbeat of n1: it is already in term 4. So n1 must step down.",
      "24000 n3 hears no leader for 4.0 s.",
      "28018 n3 votes for itself and asks for votes in term 3. Its log ends at entry 22 of term 2. n1 and n2 hear it.",
      "28019 n2 refuses its vote to n3: it is already in term 4, and the request is of term 3.",
      "28019 ? n1 refuses its vote to n3: it is already in term 4, and the request is of term 3.",
      "28019 n3 has 1 of 3 votes in term 3, its own included, and needs 2. 1.5 s later, n2 asks.",
      "29505 n2 votes for itself and asks for votes in term 5. Its log ends at entry 22 of term 2. n1 and n3 hear it.",
      "29510 n3 gives n2 its vote for term 5.",
      "29510 n2 has 2 of 3 votes, its own included, and needs 2. It leads in term 5. Its first message reaches n1 and n3.",
      "29517 ? n1 gives n2 its vote for term 5.",
      "29528 n1 has stored entry 23. With n2, 2 nodes have it: it is committed.",
      "29528 ? n3 has stored entry 23.",
    ]
  `);
});

test('tells why a candidate with a shorter log loses', () => {
  expect(story(recorded('shorter-log'))).toMatchInlineSnapshot(`
    [
      "0 n1 votes for itself and asks for votes in term 6. Its log ends at entry 23 of term 5. No other node hears it.",
      "0 n1 has 1 of 3 votes in term 6, its own included, and needs 2. It waits 4.1 s and asks again.",
      "4109 n1 votes for itself and asks for votes in term 7. Its log ends at entry 23 of term 5. n3 hears it, n2 does not.",
      "4150 n3 refuses its vote to n1: the log of n1 ends at entry 23 of term 5, its own at entry 73 of term 5.",
      "4897 n3 votes for itself and asks for votes in term 8. Its log ends at entry 73 of term 5. n1 hears it, n2 does not.",
      "4931 n1 gives n3 its vote for term 8.",
      "4931 n3 has 2 of 3 votes, its own included, and needs 2. It leads in term 8. Its first message reaches n1.",
    ]
  `);
});

test('tells how a leader hands over', () => {
  expect(story(recorded('step-down'))).toMatchInlineSnapshot(`
    [
      "0 n3 leads in term 8. A message reaches n1 and n2.",
      "55 n2 votes for itself and asks for votes in term 9. Its log ends at entry 75 of term 8. n1 and n3 hear it.",
      "60 n3 gives n2 its vote for term 9.",
      "60 n2 has 2 of 3 votes, its own included, and needs 2. It leads in term 9. Its first message reaches n1 and n3.",
      "63 n3 has stored entry 76. With n2, 2 nodes have it: it is committed.",
      "87 ? n1 gives n2 its vote for term 9.",
      "87 n1 has stored entry 76.",
    ]
  `);
});

test('tells why two of five are not enough', () => {
  const request = { kind: 'request', at: 0, from: 'n1', term: 4, last: { index: 9, term: 3 } } as const;
  const observed = ['n1', 'n2'].map((node) => [{ node, afterMs: 0 }]);
  const vote = { kind: 'vote', at: 3, from: 'n2', to: 'n1', term: 4, granted: true, empty: false } as const;
  const messages: ObservedMessage[] = [
    ...observed.map((places) => ({ ...request, heard: places })),
    ...observed.map((places) => ({ ...vote, heard: places })),
  ];

  expect(story(messages, { members: ['n1', 'n2', 'n3', 'n4', 'n5'], needed: 3 })).toMatchInlineSnapshot(`
    [
      "0 n1 votes for itself and asks for votes in term 4. Its log ends at entry 9 of term 3. n2 hears it, n3, n4 and n5 do not.",
      "3 n2 gives n1 its vote for term 4.",
      "3 n1 has 2 of 5 votes in term 4, its own included, and needs 3.",
    ]
  `);
});

test('explains only what surprises people', () => {
  const explained = (name: string) => {
    const { election } = observedOf(recorded(name));
    return election && explainElection(election);
  };

  expect(['killed-leader', 'healed-follower', 'shorter-log', 'step-down'].map(explained)).toMatchInlineSnapshot(`
    [
      null,
      "While no other node heard n2, it asked for votes twice. Each request begins a new term. n2 was in term 4 when it refused the heartbeat of n1 of term 2. So n1 had to step down, and the group elected again.",
      "While no other node heard n1, it asked for votes once. Each request begins a new term. So the group is in term 8 now. n1 asked for votes and lost: its log ended at entry 23, that of n3 at entry 73.",
      null,
    ]
  `);
});

/** Returns the messages as they would arrive if Jetlab's connection to each node had the delay in `lateMs`. */
function delayed(messages: readonly ObservedMessage[], lateMs: Record<NodeName, number>): ObservedMessage[] {
  return messages
    .map((message) => ({ ...message, at: message.at + (lateMs[message.heard[0]?.node ?? ''] ?? 0) }))
    .toSorted((a, b) => a.at - b.at);
}

test('the same votes in the order of cause, however late each connection is', async () => {
  const late = fc.integer({ min: 0, max: 80 });
  await fc.assert(
    fc.property(
      fc.constantFrom('killed-leader', 'healed-follower', 'shorter-log', 'step-down'),
      fc.record({ n1: late, n2: late, n3: late }),
      (name, lateMs) => {
        const messages = recorded(name);
        const votes = (steps: readonly { message: ObservedMessage | null }[]) =>
          steps.flatMap(({ message: one }) =>
            one?.kind === 'vote' ? [`${one.from} ${one.to} ${one.term} ${one.granted}`] : [],
          );
        const wanted = new Set(votes(messages.map((message) => ({ message }))));
        const { election } = observedOf(delayed(messages, lateMs));
        const steps = election ? electionSteps(election) : [];

        expect(votes(steps).toSorted()).toEqual([...wanted].toSorted());
        steps.forEach(({ message }, i) => {
          const earlier = steps.slice(0, i).map((step) => step.message);
          if (message?.kind === 'vote') {
            expect(earlier.some((item) => item?.kind === 'request' && item.from === message.to)).toBe(true);
          }
        });
        expect(steps.filter(({ kind }) => kind === 'leader')).toHaveLength(1);
      },
    ),
    { numRuns: 60 },
  );
});
