import { connectionName } from '#basics/nats/connection-name.ts';
import { useTopic } from '#renderer/host/index.ts';
import { currentTarget, openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';

/** Whether the connection that this window works on was removed or renamed. */
export function useIsTargetGone(): boolean {
  const target = currentTarget();
  const isListed = target !== null && /^(?:own|context)\//.test(target);
  const connections = useTopic(isListed ? 'connection.list' : null, null);
  return connections?.every(({ id }) => id !== target) ?? false;
}

/** Takes the place of every screen then, because what they have is old. */
export function GoneTarget() {
  return (
    <div className="alone grow">
      <EmptyState
        icon="plug"
        title={`The connection ${connectionName(currentTarget() ?? '')} is gone`}
        actions={
          <Button variant="primary" onPress={() => openTarget(null, '/connections/clusters')}>
            Show the connections
          </Button>
        }
      >
        It was removed or renamed.
      </EmptyState>
    </div>
  );
}
