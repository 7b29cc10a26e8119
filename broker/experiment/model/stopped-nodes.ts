/** The first words of the confirmation prompt for an experiment that can make memory streams lose their messages. */
export const STOPS_REPLICAS = 'The experiment can stop every replica of a stream';

/**
 * Returns `all` if an experiment might have all replicas of a stream down at once, `in-turn` if it stops one node at a
 * time, and `null` if it stops no node. Looks only at the fault kinds in the experiment's YAML text, because which
 * nodes a fault hits is known only during the run.
 */
export function nodesStoppedBy(text: string): 'all' | 'in-turn' | null {
  const kinds = text.match(
    /\b(?:node\.(?:kill|stop|restart|lame-duck)|cluster\.(?:kill-all|rolling-restart)|storage\.\w+)/g,
  );
  if (kinds === null) return null;
  return kinds.length > 1 || kinds[0] === 'cluster.kill-all' ? 'all' : 'in-turn';
}
