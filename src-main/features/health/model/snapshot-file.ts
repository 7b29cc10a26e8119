import { z } from 'zod';
import { ClusterSnapshot } from './cluster-snapshot.ts';
import { healthError } from './errors.ts';
import '#basics/errors/problem-texts.ts';

const FORMAT = 'jetlab-health-picture';
const VERSION = 1;

const SnapshotFile = z.object({ format: z.literal(FORMAT), version: z.literal(VERSION), picture: ClusterSnapshot });

/**
 * Serializes a snapshot so that the user can share it. The text has only the fields that the checks use. It has no
 * passwords, because the servers do not report any. File paths and the logs of crashed nodes are removed.
 */
export function writeSnapshot(snapshot: ClusterSnapshot): string {
  const nodes = snapshot.nodes.map((node) => ({
    ...node,
    jsz: node.jsz?.config ? { ...node.jsz, config: { ...node.jsz.config, store_dir: '' } } : node.jsz,
    process: node.process?.at === 'crashed' ? { ...node.process, fatal: null, logTail: [] } : node.process,
  }));
  return `${JSON.stringify({ format: FORMAT, version: VERSION, picture: { ...snapshot, nodes } })}\n`;
}

/** @throws JetlabError `picture-unreadable` */
export function readSnapshot(text: string, name: string): ClusterSnapshot {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw healthError('picture-unreadable', { name, reason: 'it is not JSON' });
  }
  const parsed = SnapshotFile.safeParse(json);
  if (parsed.success) return parsed.data.picture;
  const [issue] = parsed.error.issues;
  throw healthError('picture-unreadable', {
    name,
    reason: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}`,
  });
}
