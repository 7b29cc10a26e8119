import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withOwnedWork, type Lab } from '#cli/lab.ts';
import { watchFile } from '#platform/workspace/files/watch-folder.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { projectError } from '../model/errors.ts';
import type { RunningMock } from '../model/mock/mock.ts';
import { filesOfKind } from '../service/files-of-kind.ts';
import { folderOf } from '../service/project-folders.ts';
import { readText } from '../service/read-file.ts';
import { nameIn } from '../service/request/request-files.ts';
import { hideOwnSecrets } from './hide-own-secrets.ts';
import { readProjectForUser } from './read-outside.ts';

interface MockText {
  name: string;
  path: string;
  text: string;
  /** Why the last reload failed. A change of any mock causes a reload, so the same reason is printed once. */
  failure?: string;
}

export function mockCommand(mock: Command, cli: () => Cli): void {
  explainArguments(mock, 'files or folders; all mocks of the project, unless given').action((paths: string[]) =>
    withOwnedWork(cli(), async (lab) => {
      const { out, interrupt } = cli();
      interrupt.endWithReader();
      const interrupted = interrupt.requested();
      const mocks = new Map<string, MockText>();
      try {
        const files = mocksAt(paths, cli());
        await hideOwnSecrets(cli(), lab.host);
        for (const file of files) {
          const { id } = await lab.host.call('mock.start', {
            name: file.name,
            text: file.text,
            from: resolve(file.path),
          });
          mocks.set(id, file);
        }
        const printed = new Map<string, RunningMock>();
        const allStopped = Promise.withResolvers<'stopped'>();
        const stopPrinting = lab.host.watch('mock.running', null, (running) => {
          for (const item of running.filter(({ id }) => mocks.has(id))) {
            print(cli(), item, printed.get(item.id));
            printed.set(item.id, item);
          }
          for (const [id, file] of mocks) {
            if (running.some((item) => item.id === id)) continue;
            out.remark(`${printed.get(id)?.name ?? file.name} has stopped.`);
            printed.delete(id);
            mocks.delete(id);
          }
          if (mocks.size === 0) allStopped.resolve('stopped');
        });
        const watches = files.map(({ path }) => watchFile(path, () => void reload(lab, mocks, cli())));
        // A file can have changed while the mocks started.
        await reload(lab, mocks, cli());
        out.remark('Press Ctrl C to stop.');
        const end = await Promise.race([interrupted, allStopped.promise, untilDown(lab, cli())])
          .finally(stopPrinting)
          .finally(() => watches.forEach((stop) => stop()));
        if (end === 'down') out.remark('The lab is stopping, so the mocks have ended.');
        if (end === 'stopped') out.remark('No mock is left: a window or an assistant has stopped the last one.');
        process.exitCode = end === 'down' ? EXIT.lostContact : end === 'stopped' ? EXIT.ok : EXIT.interrupted;
      } finally {
        for (const id of mocks.keys()) await lab.host.call('mock.stop', { id }).catch(() => undefined);
      }
    }),
  );
}

/**
 * Resolves when the host shuts down cleanly, as with `jetlab down`. A clean shutdown is recognised by the missing run
 * file, which the host removes before it closes its connections.
 *
 * @throws JetlabError `host-disconnected` if the host is lost in another way
 */
function untilDown({ lost }: Lab, { workspaceDir }: Cli): Promise<'down'> {
  return lost.catch((error: unknown) => {
    if (isJetlabError(error, 'host-disconnected') && !existsSync(workspaceFiles(workspaceDir).runFile)) return 'down';
    throw error;
  });
}

/** For each mock whose file has changed, sends the file's new text to the host. */
async function reload({ host }: Lab, mocks: ReadonlyMap<string, MockText>, { out }: Cli): Promise<void> {
  for (const [id, file] of mocks) {
    try {
      const text = readText(file.path);
      if (text !== file.text || file.failure !== undefined)
        await host.call('mock.reload', { id, text: (file.text = text) });
      delete file.failure;
    } catch (error) {
      const { message } = toErrorData(error, 'mock');
      // The host reports a missing file, as the problem of the mock.
      if (message !== file.failure && existsSync(file.path)) out.remark(`${file.name} answers as before. ${message}`);
      file.failure = message;
    }
  }
}

/** Prints what is new since `before`: the state of the mock, and each request, oldest first. */
function print({ out }: Cli, now: RunningMock, before: RunningMock | undefined): void {
  const { name, subject, calls, last, others, problem, remarks, version } = now;
  if (version !== before?.version || problem !== before.problem) {
    const isNewText = before !== undefined && version !== before.version;
    out.item({ mock: name, subject, others, problem, remarks }, (style) =>
      problem === null
        ? [
            `${style.strong(name)} answers on ${subject}${isNewText ? ', by its changed file' : ''}.`,
            ...(others.length > 0
              ? [style.late(`At its start, ${others.join(' and ')} had an endpoint there too.`)]
              : []),
            ...remarks.map((remark) => style.late(remark)),
          ]
        : style.late(`${name}: ${problem}`),
    );
  }
  const fresh = calls - (before?.calls ?? 0);
  if (fresh > last.length)
    out.remark(`${name}: ${formatCountOf(fresh - last.length, 'request')} came too fast to be shown.`);
  for (const call of last.slice(0, fresh).toReversed())
    out.item(
      { mock: name, ...call },
      (style) =>
        `${style.faint(formatClock(call.at))}  ${call.subject}  ${call.did}  ${style.faint(oneLine(call.body))}`,
    );
}

const oneLine = (payload: string): string => payload.replaceAll('\n', ' ');

/**
 * Reads the mock files at these paths, or else those of the project, or else those of the workspace.
 *
 * @throws JetlabError `project-missing`, `mock-missing`
 */
function mocksAt(paths: readonly string[], cli: Cli): MockText[] {
  const project = paths.length > 0 ? null : readProjectForUser(cli);
  const wanted = paths.length > 0 ? paths : [project?.mocks ?? mocksOfWorkspace(cli)];
  return wanted.flatMap((path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) throw projectError('mock-missing', { path });
    if (!stats.isDirectory()) return [{ name: path, path, text: readText(path) }];
    const { texts, others, unread } = filesOfKind('mock', path);
    for (const other of others)
      cli.out.remark(`${nameIn(path, other)} is not started: it lacks the line jetlab: mock.`);
    for (const other of unread) cli.out.remark(`${nameIn(path, other.path)} is not started: ${other.why}.`);
    if (texts.length === 0) throw projectError('mock-missing', { path });
    return texts.map((file) => ({ ...file, name: nameIn(path, file.path) }));
  });
}

/**
 * Returns the workspace's folder of mocks, which the window uses if there is no project.
 *
 * @throws JetlabError `project-missing` if that folder has no mocks
 */
function mocksOfWorkspace({ workspaceDir }: Cli): string {
  const folder = folderOf(workspaceDir, 'mocks');
  if (filesOfKind('mock', folder).texts.length === 0) throw projectError('project-missing', { folder: process.cwd() });
  return folder;
}
