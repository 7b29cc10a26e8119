import { idOf } from '#features/config/model/asset-change.ts';
import { nameIn } from '../request/request-files.ts';
import type { SetUpContext } from './context.ts';

/** A stream that the project's files describe, either directly or as a bucket or an object store. */
interface ProjectStream {
  stream: string;
  source: { file: string; line: number | null };
  /**
   * Whether the project's files decide the stream's replica count. A stream in the design has one replica unless the
   * design specifies more.
   */
  setsReplicas: boolean;
}

/** Lists the streams of the project's design, buckets and object stores. */
export function projectStreams({ project, record }: SetUpContext): ProjectStream[] {
  const prefix = idOf({ kind: 'stream', name: '' });
  const design = { file: nameIn(project.folder, project.design ?? project.file), line: null };
  return [
    ...Object.keys(record.design)
      .filter((id) => id.startsWith(prefix))
      .map((id) => ({
        stream: id.slice(prefix.length),
        source: design,
        setsReplicas: true,
      })),
    ...project.buckets.map(({ bucket, replicas }, at) => ({
      stream: `KV_${bucket}`,
      source: project.sourceOf('buckets', at),
      setsReplicas: replicas !== undefined,
    })),
    ...project.objectStores.map(({ bucket, replicas }, at) => ({
      stream: `OBJ_${bucket}`,
      source: project.sourceOf('objectStores', at),
      setsReplicas: replicas !== undefined,
    })),
  ];
}
