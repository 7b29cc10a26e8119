import type { ConnectionId } from '#basics/nats/connection.ts';
import type { TargetExtension } from '#core/target-services.ts';
import type { Host, InputOf } from '#features/contracts.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import { Journal } from '#platform/workspace/journal.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import type { ConnectionRegistry } from './connection-registry.ts';
import { RemoteTargets } from './remote-targets.ts';

/**
 * Creates a host that serves only the servers of one connection. It starts no lab and opens no database.
 *
 * In the result, `refused` rejects if the servers refuse to list their streams or consumers. A subscriber to such a
 * list then never gets a value. `notices` describe operations on these servers that were left unfinished because a
 * command was killed.
 */
export async function openConnection(options: {
  id: ConnectionId;
  registry: ConnectionRegistry;
  workspaceDir: string;
  entries: CoreEntries;
  extensions: readonly TargetExtension[];
  isLabServer(server: InputOf<'lab.hasServer'>): Promise<boolean>;
  /** Given if the caller can change the mappings and users in the configuration of these servers. */
  extras?: AccountEditor;
}): Promise<AsyncDisposable & { host: Host; refused: Promise<never>; notices: string[] }> {
  const files = workspaceFiles(options.workspaceDir);
  const journal = new Journal(files.journal, 'command');
  const targets = new RemoteTargets({
    registry: options.registry,
    lab: null,
    isLabServer: options.isLabServer,
    extras: options.extras,
    store: { read: () => null, write: () => undefined },
    files,
    journal,
    entries: options.entries,
    extensions: options.extensions,
    shared: options.registry.served,
    onBug: () => undefined,
  });
  try {
    await targets.ready(options.id);
  } catch (error) {
    await targets[Symbol.asyncDispose]();
    throw error;
  }
  const refused = Promise.withResolvers<never>();
  refused.promise.catch(() => undefined);
  targets.targetOf(options.id).watch.onFailure(refused.reject);
  const interrupted = journal.on(options.registry.find(options.id).label).recover();
  for (const entry of interrupted) entry[Symbol.dispose]();
  return {
    notices: interrupted.map(({ notice }) => notice),
    host: targets.hostFor(options.id, 'cli'),
    refused: refused.promise,
    [Symbol.asyncDispose]: () => targets[Symbol.asyncDispose](),
  };
}
