import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { reachableUrl } from '#features/cluster/model/client-urls.ts';
import { useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { Code } from '#renderer/ui/Code.tsx';

/** The address that programs connect to. */
export function LabAddress({ lab }: { lab: LabSnapshot }) {
  const mode = useTopic('access.state', null)?.mode ?? 'open';
  return (
    <>
      <Code label="address for programs" text={reachableUrl(lab)} />
      {mode !== 'open' && (
        <span className="text-2 fs-12">
          Programs need <PathLink to="/connections">a login</PathLink>.
        </span>
      )}
    </>
  );
}
