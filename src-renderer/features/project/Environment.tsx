import { create } from 'zustand';
import { connectionsNamed } from '#features/connection/model/named.ts';
import type { ValueOf } from '#features/contracts.ts';
import { useTopic } from '#renderer/host/index.ts';
import { currentTarget, navigate, openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { pathOfRequest } from './request-paths.ts';

type Environments = ValueOf<'request.files'>['environments'];

const NONE = ' ';

/** The chosen environment, kept across requests. `null` until the user chooses one. */
const useChosen = create<{ chosen: string | null }>(() => ({ chosen: null }));

/**
 * Returns the environment to use for sending a request. If the environment names a connection, the request can be sent
 * only from a window that shows this connection. In any other window, `elsewhere` explains why it cannot be sent.
 */
export function useEnvironment(environments: Environments, path: string) {
  const connections = useTopic('connection.list', null);
  const windowTarget = currentTarget();
  const idOf = (context: string) => connectionsNamed(connections ?? [], context)[0]?.id;
  const ofTarget = environments.find(
    ({ context }) => windowTarget !== null && context !== null && idOf(context) === windowTarget,
  );
  const chosen = useChosen((state) => state.chosen) ?? ofTarget?.name;
  const { name = null, context = null } = environments.find((environment) => environment.name === chosen) ?? {};
  const target = context === null ? null : idOf(context);
  const options = [
    { id: NONE, label: 'No environment' },
    ...environments.map((environment) => ({ id: environment.name, label: environment.name })),
  ];
  const choice = { options, value: name ?? NONE, onChange: (next: string) => useChosen.setState({ chosen: next }) };
  const elsewhere =
    name === null || target === windowTarget ? null : target === undefined ? (
      <Note
        kind="late"
        role="status"
        title={`${name} works on the connection ${context}, and this computer has none of that name`}
        actions={
          <Button size="sm" onPress={() => navigate('/connections/clusters')}>
            Add a connection
          </Button>
        }
      />
    ) : (
      <Note
        kind="plain"
        role="status"
        title={`${name} works on ${context ?? 'the lab'}, and this window does not`}
        actions={
          <Button size="sm" onPress={() => openTarget(target, pathOfRequest(path))}>
            Go to {context ?? 'the lab'}
          </Button>
        }
      />
    );
  return { name, elsewhere, choice: environments.length === 0 ? null : choice };
}
