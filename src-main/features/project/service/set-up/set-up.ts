import { fileError } from '#basics/text/file-errors.ts';
import { ListenerName } from '#features/listener/model/state.ts';
import { setUpAssets } from './assets.ts';
import { removeBuckets, wantedBuckets } from './buckets.ts';
import { setUpCallout } from './callout.ts';
import type { SetUpContext } from './context.ts';
import { setUpKeys } from './first-keys.ts';
import { setUpMessages } from './first-messages.ts';
import { setUpObjects } from './first-objects.ts';
import { setUpConfig, setUpServer, setUpShape } from './lab-settings.ts';
import { setUpLimits } from './limits.ts';
import { setUpListeners } from './listeners.ts';
import { setUpLoginMode, setUpUsers } from './logins.ts';
import { checkReplicas } from './replicas.ts';

/**
 * Updates the lab to match the project's files, as far as the mode of the run allows. It can run any number of times,
 * and finishes what an earlier run has left undone. It works in the order of dependency: servers, streams, buckets,
 * then their contents.
 */
export async function setUp(context: SetUpContext): Promise<void> {
  const { run, project } = context;
  // A setting that is left out looks as if it had been removed from the file, and `--apply` would switch it off.
  const problems = project.leftOut.flatMap(({ store, path, problem }) =>
    store === null && path[0] !== 'programs' ? problem : [],
  );
  if (run.mode === 'all' && problems.length > 0)
    throw fileError('project-file-invalid', { file: project.file, problems });
  // Ask before any deletion if jetlab.yaml has an unknown section. A misspelt section, such as `bucket:`, looks as if
  // all its items had been removed from the file.
  if (project.unknownSections.length > 0)
    run.askBeforeDeleting(`jetlab.yaml may still have it, under ${project.unknownSections.join(' or ')}.`);
  let finishLimits = async (): Promise<void> => {};
  // TLS and the network listener cannot be on together, and `setUpLoginMode` switches TLS. So if the project has the
  // listener off, close it before that step. If the project has it on, open it after that step.
  const isEarly = (name: ListenerName): boolean => name === 'network' && !project.lab.network;
  const early = ListenerName.options.filter(isEarly);
  const late = ListenerName.options.filter((name) => !isEarly(name));
  const settings = [
    async () => void (finishLimits = await setUpLimits(context)),
    () => setUpListeners(context, early),
    ...[setUpShape, setUpServer, setUpConfig, setUpLoginMode, setUpCallout].map((step) => () => step(context)),
    () => setUpListeners(context, late),
  ];
  const unconfirmed = [];
  for (const step of settings) {
    const revoke = await run.revocable(step);
    if (revoke !== null) unconfirmed.push({ step, revoke });
  }
  await setUpContents(context, () => setUpUsers(context));
  // If something was deleted, retry the steps that lacked a confirmation. A restart needs no confirmation once the
  // memory streams that it would empty are gone.
  if (run.result.applied.some(({ does }) => does === 'delete')) {
    for (const { step, revoke } of unconfirmed) {
      revoke();
      await step();
    }
  }
  await finishLimits();
  await checkReplicas(context);
}

/**
 * The part of a set-up that needs only a client's connection, and so also works on a test cluster.
 *
 * @param afterDesign runs when the design is applied, and before any message is sent
 */
export async function setUpContents(context: SetUpContext, afterDesign?: () => Promise<void>): Promise<void> {
  const { project, run, access, progress, record } = context;
  const buckets = await wantedBuckets(context);
  const missing = buckets.filter(({ change }) => change.does === 'create');
  const isMissing = (stream: string): boolean => missing.some((bucket) => bucket.stream === stream);
  // Mark the initial keys as pending before their buckets are created. Otherwise, after a kill, the next run could not
  // tell that an existing bucket still lacks its keys.
  progress.beginKeys(
    project.buckets
      .filter(
        ({ bucket, keys }) => keys !== undefined && (isMissing(`KV_${bucket}`) || progress.hasPendingKeys(bucket)),
      )
      .map(({ bucket }) => bucket),
  );
  for (const { stream } of missing) record.setContent(stream, '');

  const hasStreams = await setUpAssets(context, buckets);
  await afterDesign?.();
  await removeBuckets(context);
  const usable = new Set(buckets.map(({ stream }) => stream));
  for (const { stream, change, create } of missing) {
    // If the design also declares the bucket's stream, the design creates it and sets its options. jetlab.yaml then
    // provides only its contents.
    const exists =
      `stream:${stream}` in record.design
        ? hasStreams
        : await run.offer(change, async () => {
            await create();
          });
    if (!exists && run.mode !== 'preview') usable.delete(stream);
  }

  for (const { bucket, keys } of project.buckets)
    if (keys !== undefined && usable.has(`KV_${bucket}`)) await setUpKeys(context, bucket, keys);
  for (const { bucket, files } of project.objectStores)
    if (files !== undefined && usable.has(`OBJ_${bucket}`)) await setUpObjects(context, bucket, files);
  await setUpMessages(context, hasStreams);
  run.remark(...access.skipped);
}
