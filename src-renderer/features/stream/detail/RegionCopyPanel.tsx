import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { RegionCopy } from '#features/fault/model/region-copies.ts';
import { useCall, useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { streamPath } from '#renderer/state/paths.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './Overview.module.css';

/**
 * Shows the standby copy of a stream in another region, and offers the next step for it, such as taking over. Renders
 * nothing in a lab with one region.
 */
export function RegionCopyPanel({ stream }: { stream: string }) {
  const lab = useTopic('lab.snapshot', null);
  const copies = useTopic('recovery.copies', null);
  const regions = lab?.sites?.filter(({ kind }) => kind === 'region') ?? [];
  const summary = useTopic('stream.list', null)?.find(({ name }) => name === stream);
  if (regions.length < 2 || !copies || !summary) return null;
  const copy = copies.find((copy) => copy.copy === stream || copy.stream === stream);
  const [own] = regions.filter(({ nodes }) => nodes.some((node) => summary.replicas.includes(node)));
  return (
    <Panel title="Copy in another region">
      {copy ? (
        <CopyState copy={copy} />
      ) : (
        own &&
        regions.map(
          ({ name }) => name !== own.name && <Protect key={name} stream={stream} from={own.name} region={name} />,
        )
      )}
    </Panel>
  );
}

function Protect({ stream, from, region }: { stream: string; from: string; region: string }) {
  const protect = useCall('recovery.protect');
  return (
    <div className={styles.copyState}>
      <p>
        This stream lives in {from}. A copy in {region} would follow it, so that applications can go on there when{' '}
        {from} is gone.
      </p>
      <Button busy={protect.isBusy} onPress={() => void protect.call({ stream, region })}>
        Copy to {region}
      </Button>
      {protect.error && <ErrorNote error={protect.error} />}
    </div>
  );
}

function CopyState({ copy }: { copy: RegionCopy }) {
  const { stream, from, to, at, missing } = copy;
  const lacks = missing === null ? 'an unknown number of messages' : counted(missing, 'message');
  return (
    <div className={styles.copyState}>
      {at === 'following' ? (
        <p>
          <StreamLink name={copy.copy} /> in {to} follows <StreamLink name={stream} /> in {from}.{' '}
          {missing === 0 ? 'It is complete.' : `It still lacks ${lacks}.`}
        </p>
      ) : (
        <p>
          Applications use <StreamLink name={copy.copy} /> in {to}.{' '}
          {missing === 0 ? `It has everything that ${stream} had.` : `${lacks} are only in ${stream} in ${from}.`}
        </p>
      )}
      {at === 'following' ? (
        <TakeOver copy={copy} />
      ) : missing === 0 ? (
        <Return copy={copy} />
      ) : (
        <BringOver copy={copy} />
      )}
    </div>
  );
}

/**
 * The button that makes the standby copy take over. If that fails because the region has no majority, it offers to
 * rescue the region first.
 */
function TakeOver({ copy: { copy, to } }: { copy: RegionCopy }) {
  const take = useCall('recovery.takeOver');
  const needsRescue = take.error?.code === 'region-without-majority';
  const run = async (rescue: boolean) => {
    const done = await take.call({ copy, rescue });
    if (!done) return;
    const text = `${(done.tookMs / 1_000).toFixed(1)} s, with ${counted(done.consumers, 'consumer')}.`;
    toast({ tone: 'plain', title: `${copy} took over`, text });
  };
  return (
    <>
      <Button busy={take.isBusy} variant={needsRescue ? 'danger' : 'outline'} onPress={() => void run(needsRescue)}>
        {needsRescue ? `Rescue ${to} and take over` : `Take over in ${to}`}
      </Button>
      {take.error && <ErrorNote error={take.error} />}
    </>
  );
}

function BringOver({ copy: { copy } }: { copy: RegionCopy }) {
  const bring = useCall('recovery.bringOver');
  const run = async () => {
    const done = await bring.call({ copy });
    if (!done) return;
    const text = done.twice === 0 ? '' : `${done.twice} were left out, because clients had sent them again.`;
    toast({ tone: 'plain', title: `${counted(done.brought, 'message')} brought over`, text });
  };
  return (
    <>
      <Button busy={bring.isBusy} onPress={() => void run()}>
        Bring them over
      </Button>
      {bring.error && <ErrorNote error={bring.error} />}
    </>
  );
}

function Return({ copy: { copy, stream, from } }: { copy: RegionCopy }) {
  const host = useHost();
  const open = () =>
    openDialog((close) => (
      <ConfirmDialog
        title={`Copy ${copy} to ${from}`}
        icon="restart"
        word={stream}
        confirmLabel={`Create ${stream} again`}
        explain={(thrown) => toErrorData(thrown, 'recovery.prepareReturn')}
        onConfirm={(confirm) => host.call('recovery.prepareReturn', { copy, confirm })}
        onClose={close}
      >
        <p>
          Jetlab deletes {stream} in {from} and creates it again as a copy of {copy}. When that is complete,
          applications can return to {from}.
        </p>
      </ConfirmDialog>
    ));
  return <Button onPress={open}>Copy to {from} again…</Button>;
}

function StreamLink({ name }: { name: string }) {
  return (
    <PathLink to={streamPath(name)} className="mono">
      {name}
    </PathLink>
  );
}
