import { expect } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import type { Election } from '../../model/observed.ts';
import { electionSteps } from '../../model/steps.ts';
import { IndependentVotes } from './independent-votes.ts';

const GROUP = 'stream/ORDERS';
/** How long to wait for the votes that the winner did not need. */
const LATE_MS = 500;
const MAX_INCOMPLETE = 3;

/**
 * Kills the leader of a stream repeatedly, until Jetlab has produced `wanted` complete election replays. Each replay
 * must have exactly the votes that an independent subscriber received, or say that it may lack some: on a busy machine,
 * a restarted node can request votes before Jetlab has looked up its new inbox.
 */
export async function compareKills(wanted: number): Promise<void> {
  await using lab = await TestCore.ready();
  const config = { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders'], num_replicas: 3 };
  await lab.call('stream.create', config);
  const groups = lab.topic('raft.groups', null);
  const observed = lab.topic('election.heard', { group: GROUP });
  const last = lab.topic('election.last', null);
  await using independent = await IndependentVotes.open(lab);
  const leader = () => groups.value.find(({ id }) => id === GROUP)?.leader ?? null;

  for (let kill = 1, complete = 0; complete < wanted; kill += 1) {
    expect(kill - 1 - complete, 'incomplete replays').toBeLessThanOrEqual(MAX_INCOMPLETE);
    const killed = await until('heartbeats of the leader are heard', () => {
      // Check only the latest heartbeat. An older one may belong to an earlier term in which the same node was the
      // leader.
      const beat = observed.value?.recent.findLast(({ kind }) => kind === 'append');
      return beat?.from === leader() && beat.heard.length === 3 && leader();
    });
    independent.take();

    await lab.call('node.kill', { node: killed });

    const won = await until(
      `election ${kill} is heard`,
      () => last.value.find((item) => item.group === GROUP && item.won && item.won.leader !== killed && isWhole(item)),
      { lastSeen: () => last.value },
    );
    const steps = electionSteps(won);
    const received = independent.take();
    if (won.missed.length === 0) {
      expect(votesIn(won), `election ${kill}`).toEqual(received);
      complete += 1;
    } else expect(received, `election ${kill}`).toEqual(expect.arrayContaining(votesIn(won)));
    expect(steps[0]).toMatchObject({ kind: 'heartbeat', node: killed });
    expect(steps.find(({ kind }) => kind === 'leader')).toMatchObject({ node: won.won?.leader });

    await lab.call('node.start', { node: killed });
    await lab.waitForLab('every node is ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
  }
}

function isWhole({ won }: Election): boolean {
  return won !== null && Date.now() - won.at > LATE_MS;
}

function votesIn(election: Election): string[] {
  return electionSteps(election)
    .flatMap(({ message: one }) =>
      one?.kind === 'vote' ? [`${one.from} to ${one.to}, term ${one.term}: ${one.granted ? 'yes' : 'no'}`] : [],
    )
    .toSorted();
}
