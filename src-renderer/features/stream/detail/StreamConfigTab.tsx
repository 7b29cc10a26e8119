import { streamFields } from '#features/config/model/stream/index.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { ConfigFacts } from '#renderer/features/config/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { StreamListSkeleton } from '../list/StreamListSkeleton.tsx';
import { editStream } from '../stream-actions.tsx';
import styles from './Overview.module.css';
import { useStreamInfo } from './use-stream-info.ts';

/** The tab that shows every field of a stream's configuration as the server reports it, including default values. */
export function StreamConfigTab({ stream }: { stream: string }) {
  const { detail, error } = useStreamInfo(stream);
  if (error)
    return (
      <div className="alone grow">
        <ErrorNote error={error} />
      </div>
    );
  if (!detail) return <StreamListSkeleton />;
  return (
    <div className={styles.overview}>
      <ConfigFacts
        noun="Stream"
        config={detail.config}
        fields={streamFields}
        wide={styles.wide}
        edit={<ActionButton action={editStream} context={{ stream }} size="sm" words="label" />}
      />
    </div>
  );
}
