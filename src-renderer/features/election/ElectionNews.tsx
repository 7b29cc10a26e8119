import { openRequest } from '#features/election/model/votes.ts';
import { useTopic } from '#renderer/host/index.ts';
import { ELECTION } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';

/**
 * Part of the topology view's notice about an election. Shows which node is asking for votes, or else a button that
 * opens the replay of the election.
 */
export function ElectionNews({ group, isElecting }: { group: string; isElecting: boolean }) {
  const election = useTopic('election.last', null)?.find((item) => item.group === group);
  if (!election || isElecting === (election.won !== null)) return null;
  const request = openRequest(election);
  if (request) return <p className="text-2">{`${request.from} asks for votes in term ${request.term}.`}</p>;
  return (
    <Button size="sm" icon="play" className="press-only" onPress={() => navigate(ELECTION)}>
      Show the votes
    </Button>
  );
}
