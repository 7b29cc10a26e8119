import { quorumOf, tolerates } from '#broker/cluster/lab/model/topology.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/** Checks where the messages are stored, and on how many servers. */
export function checkStorage(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  return [
    ...checkKind(config),
    ...checkReplicas(config, context),
    ...checkPlacement(config, context),
    ...checkPersist(config),
  ];
}

function checkKind({ storage, num_replicas, compression }: CompleteStreamConfig): StreamProblem[] {
  if (storage === 'file') return [];
  const onDisk = { label: 'Store in files', patch: { storage: 'file' as const } };
  const lost =
    num_replicas > 1
      ? 'After a restart a server copies the messages from the other servers. If all servers restart, you lose the messages. You cannot undo a purge.'
      : 'You lose the messages when the server restarts. You cannot undo a purge.';
  const problems = [advised('storage', 'memory-loses', lost, [onDisk, keep('Keep it in memory')])];
  if (compression === 's2') {
    const text = 'Compression works only for file storage.';
    problems.push(
      advised('compression', 'memory-compression', text, [
        { label: 'No compression', patch: { compression: 'none' } },
        onDisk,
      ]),
    );
  }
  return problems;
}

function checkReplicas({ num_replicas: replicas }: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  const field = 'num_replicas' as const;
  const { servers } = context;
  const set = (to: number) => ({ label: `R${to}`, patch: { num_replicas: to } });
  if (replicas < 0) return [refused(field, 10133, 'Choose 1 to 5 replicas.')];
  if (replicas > 5) return [refused(field, 10052, 'A stream can have at most 5 replicas.', [set(5), set(3)])];
  if (replicas > 1 && servers === 1)
    return [refused(field, 10074, 'A single server can have only one replica.', [set(1)])];
  if (replicas > servers) {
    return [
      refused(field, 10005, `The cluster has ${servers} servers, and each can have one replica.`, [
        set(servers),
        set(1),
      ]),
    ];
  }
  if (replicas === 1 && servers > 2) {
    const text = 'With one replica, nobody can read or write while its server is down.';
    return [advised(field, 'one-replica', text, [set(3), keep('Keep R1')])];
  }
  if (replicas % 2 !== 0) return [];
  const text = `The quorum is ${quorumOf(replicas)} of ${replicas} servers, so ${tolerates(replicas)} can be down. R${replicas - 1} tolerates just as many.`;
  const more = replicas + 1 <= servers ? set(replicas + 1) : keep(`Keep R${replicas}`);
  return [advised(field, 'even-replicas', text, [set(replicas - 1), more])];
}

function checkPlacement(
  { placement, num_replicas: replicas }: CompleteStreamConfig,
  context: StreamCheckContext,
): StreamProblem[] {
  if (placement == null) return [];
  const none = { label: 'No placement', patch: { placement: null } };
  if ((placement.preferred ?? '') !== '') {
    const { preferred: _, ...rest } = placement;
    const text = 'A stream cannot have a preferred server. To move its leader, use a stepdown.';
    return [refused('placement', 10052, text, [{ label: 'Leave it out', patch: { placement: rest } }, none])];
  }
  const { cluster = '', tags } = placement;
  if (cluster !== '' && context.cluster !== undefined && cluster !== context.cluster) {
    const here = {
      label: `Cluster ${context.cluster}`,
      patch: { placement: { ...placement, cluster: context.cluster } },
    };
    return [refused('placement', 10005, `There is no cluster ${cluster}.`, [here, none])];
  }
  const wanted = tags ?? [];
  const fitting = context.tags?.filter((has) => wanted.every((tag) => hasTag(has, tag))).length ?? Infinity;
  if (wanted.length === 0 || fitting >= replicas) return [];
  const text = `${fitting} of the ${replicas} servers that it needs ${fitting === 1 ? 'has' : 'have'} the tags ${wanted.join(', ')}.`;
  return [
    refused('placement', 10005, text, [
      none,
      { label: `R${Math.max(fitting, 1)}`, patch: { num_replicas: Math.max(fitting, 1) } },
    ]),
  ];
}

/**
 * Whether a server's tags satisfy a placement tag. Tags are case-insensitive, and `!tag` means a server without that
 * tag.
 */
function hasTag(has: readonly string[], wanted: string): boolean {
  const tag = wanted.toLowerCase();
  const lower = has.map((item) => item.toLowerCase());
  return tag.startsWith('!') ? !lower.includes(tag.slice(1)) : lower.includes(tag);
}

function checkPersist(config: CompleteStreamConfig): StreamProblem[] {
  if (config.persist_mode !== 'async') return [];
  const back = { label: 'Ack after the write', patch: { persist_mode: 'default' as const } };
  const error = (text: string, remedy: { label: string; patch: object }) => [
    refused('persist_mode', 10052, text, [back, remedy]),
  ];
  if (config.storage !== 'file')
    return error('Async works only with file storage.', { label: 'Store in files', patch: { storage: 'file' } });
  if (config.num_replicas > 1)
    return error('Async works only with one replica.', { label: 'R1', patch: { num_replicas: 1 } });
  if (config.allow_atomic)
    return error('Async does not work together with atomic batches.', {
      label: 'No atomic batches',
      patch: { allow_atomic: false },
    });
  const text = 'The server may send an ack before it has written the message. If it crashes, you lose acked messages.';
  return [advised('persist_mode', 'async-acks', text, [back, keep('Keep async')])];
}
