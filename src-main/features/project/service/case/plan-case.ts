import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { CoreServices } from '#core/feature.ts';
import { maskOf, type Mask } from '#features/connection/service/copy/mask.ts';
import type { OutputOf } from '#features/contracts.ts';
import { LabStores } from '#features/lab-state/service/lab-stores.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { whenTopic } from '#platform/protocol/when-topic.ts';
import type { CaseWish } from '../../model/case.ts';
import { failures, uncheckedLines, type RequestOutcome } from '../../model/request/outcome.ts';
import { OutsideValues } from '../outside/outside-values.ts';
import type { KeptRuns } from '../request/request-history.ts';
import { carriedTraces } from './carried-traces.ts';
import { carriedValues } from './carried-values.ts';
import type { CaseEntry } from './case-file.ts';
import { PARTS, projectPart } from './case-file.ts';
import { projectFiles } from './project-files.ts';
import { runsOfFiles } from './runs-of-files.ts';
import { knownValues, secretsIn, secretsOfStores, secretsOfStream } from './secret-search.ts';

const MAX_SECRETS = 100;

/** The contents of a case, and everything that is needed to write it. */
export interface CasePlan {
  summary: OutputOf<'case.plan'>;
  entries: CaseEntry[];
  runs: KeptRuns[];
  /** Hides the values that the user chose to mask; `null` if the case has no masks. */
  mask: Mask | null;
  streams: StreamDetail[];
  recording: string | null;
}

/**
 * Inspects everything that would go into a case. @throws JetlabError `lab-not-running`, `project-file-invalid`,
 * `invalid-config`
 */
export async function planCase(services: CoreServices, wish: CaseWish): Promise<CasePlan> {
  const { masks, withData, withRecording } = wish;
  const { workspace, router, lab } = services;
  const host = router.hostFor('app');
  const mask = masks.length === 0 ? null : maskOf(masks);
  const access = workspace.setup.read('access');
  const known = knownValues(await services.secrets(), access);
  const { name, entries, files, secrets, notes } = projectFiles(workspace.files.root, known);
  const parts: CasePlan['summary']['parts'] = [projectPart(files)];

  const kept = runsOfFiles(workspace.files.root);
  notes.push(...kept.notes);
  const runs = kept.runs.map(({ path, outcomes }) => ({
    path,
    outcomes: mask === null ? outcomes : outcomes.map((outcome) => maskedOutcome(outcome, mask)),
  }));
  if (runs.length > 0)
    parts.push({
      what: `the last runs of ${formatCountOf(runs.length, 'request')}, with their answers`,
      bytes: JSON.stringify(runs).length,
    });
  for (const { path, outcomes } of runs) {
    const answers = outcomes.flatMap(({ steps }) => steps.flatMap(({ answer }) => answer ?? []));
    secrets.push(
      ...secretsIn(Buffer.from(answers.join('\n')), known).map(({ what }) => `the answers to ${path}: ${what}`),
    );
  }

  const traced = wish.traces.length === 0 ? null : await carriedTraces(host, wish, mask, known);
  if (traced !== null) {
    const text = JSON.stringify(traced.saved);
    entries.push({ name: PARTS.traces, text });
    parts.push({
      what: `${formatCountOf(traced.saved.length, 'trace')}, with headers and payloads`,
      bytes: text.length,
    });
    secrets.push(...traced.secrets);
    notes.push(...traced.notes);
  }

  const recordings = withRecording
    ? await whenTopic(host, 'recording.list', null, 10_000, 'the recordings', () => true)
    : [];
  const recording = recordings.find(({ origin }) => origin === 'live') ?? null;
  if (recording !== null)
    parts.push({
      what: `the recording of ${formatLength((recording.state === 'recording' ? Date.now() : recording.to) - recording.from)}, with the logs of the servers`,
      bytes: null,
    });

  // The servers do not list a stream whose only node is down, so merge their list with Jetlab's own list.
  const named = withData ? [...services.streams.list, ...(await host.call('stream.configs', null))] : [];
  const configs = [...new Map(named.map((item) => [item.name, item])).values()];
  // Do not fail on streams that do not respond, because a case is often saved from a broken lab.
  const all: StreamDetail[] = [];
  const silent: typeof configs = [];
  for (const config of configs) {
    const found = await host.call('stream.get', { name: config.name }).catch(() => null);
    if (found === null) silent.push(config);
    else all.push(found);
  }
  for (const config of silent)
    notes.push(
      mask === null
        ? `${config.name} does not answer. Its files are in the saved state, but Jetlab has not counted its messages.`
        : `${config.name} is left out: it does not answer.`,
    );
  const hasPaths = masks.some((mask) => mask.startsWith('$'));
  const streams = all.filter(({ config }) => !hasPaths || !config.name.startsWith('OBJ_'));
  for (const { config } of all.filter((item) => !streams.includes(item)))
    notes.push(`${config.name} is left out: Jetlab cannot mask objects.`);
  const inStreams: string[] = [];
  for (const stream of streams) {
    const found = await secretsOfStream(lab, stream, mask, known);
    inStreams.push(...found);
    secrets.push(...found.map((what) => `${stream.config.name}: ${what}`));
  }
  if (withData || recording !== null) {
    const packed = [...streams.map(({ config }) => config), ...(mask === null ? silent : [])];
    const carried = carriedValues(new OutsideValues(workspace.files.root).all(), packed, mask);
    // Put the secrets that came from outside the project first, because the list is truncated later.
    secrets.unshift(...carried.secrets);
    notes.push(...carried.notes);
  }
  const isExact = withData && mask === null;
  const loss = isExact ? (await lab.memory.plan('all')).loss : null;
  const messages = sum(streams.map(({ state }) => state.messages));
  const held = `${formatCountOf(streams.length, 'stream')} with ${isExact ? '' : 'up to '}${formatCountOf(messages, 'message')}`;
  if (isExact) {
    const stores = new LabStores(lab, workspace.files);
    parts.push({ what: `a saved state of the lab: ${held}`, bytes: (await stores.measure(stores.persistence)).bytes });
    const dirs = stores.nodes.map((node) => stores.path(node, stores.persistence));
    secrets.push(...(await secretsOfStores(dirs, known, inStreams)).map((what) => `the files of the servers: ${what}`));
    notes.push('The saved state has the files of the servers. Deleted messages can still be in them.');
    if (access?.root)
      notes.push(
        "The case has no key or password of the lab. It opens with new keys, and each user's name as the password.",
      );
  } else if (withData) {
    parts.push({ what: `a masked copy of ${held}`, bytes: sum(streams.map(({ state }) => state.bytes)) });
    notes.push(
      'The copy has new times, no gaps and no delivery counts. Each consumer goes on at its first message without an ack.',
    );
    for (const { config } of streams.filter((stream) => stream.config.allow_msg_counter))
      notes.push(`The copy lacks the values of the counters in ${config.name}.`);
    if (hasPaths) notes.push('Messages that are not JSON are left out, because Jetlab cannot mask them.');
  }
  if (mask !== null)
    notes.push(
      'Masks change messages and answers. Subjects, texts of errors, logs and the files of the project stay as they are.',
    );
  const open = runs.filter(({ outcomes: [last] }) => last?.steps.some((step) => uncheckedLines(step).length > 0));
  if (open.length > 0) notes.push(`Not fully checked in the last run: ${open.map(({ path }) => path).join(', ')}.`);

  const found = [...new Set(secrets)];
  const more = found.length - MAX_SECRETS;
  const reported = {
    name,
    parts,
    files,
    masks,
    notes,
    ...(traced && { traces: traced.traces, listedAt: traced.listedAt }),
    restarts: isExact,
    loss,
    secrets: more > 0 ? [...found.slice(0, MAX_SECRETS), `${formatCount(more)} more`] : found,
    failures: runs.flatMap(({ path, outcomes: [last] }) =>
      last === undefined || last.isMet ? [] : [{ path, reasons: last.steps.flatMap(failures) }],
    ),
  };
  return { summary: reported, entries, runs, mask, streams, recording: recording?.id ?? null };
}

/**
 * Applies the masks to the outcome of a request. A check's `found` text can quote received messages, and free text
 * cannot be masked. So `found` is dropped, unless the step's publish was refused or got no response.
 */
function maskedOutcome(outcome: RequestOutcome, mask: Mask): RequestOutcome {
  const steps = outcome.steps.map(({ answer, result, checks, ...step }) => {
    const isUnanswered = result?.at === 'refused' || result?.at === 'indeterminate';
    const masked = answer === null ? null : mask.payload(Buffer.from(answer));
    const hidden = (pairs: [string, string][]) =>
      pairs.map(([name, value]): [string, string] => [name, mask.header(name, value)]);
    return {
      ...step,
      answer: masked === null ? null : Buffer.from(masked).toString('utf8'),
      checks: checks.map((check) => ({ ...check, found: isUnanswered ? check.found : null })),
      result:
        result?.at === 'replied'
          ? {
              ...result,
              headers: hidden(result.headers),
              ...(result.otherHeaders && { otherHeaders: result.otherHeaders.map(hidden) }),
            }
          : result,
    };
  });
  return { ...outcome, steps };
}

function sum(figures: readonly number[]): number {
  return figures.reduce((total, figure) => total + figure, 0);
}
