import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { assistantGuard } from '#cli/assistant-guard.ts';
import { DATA_NOTICE } from '../../model/answer.ts';
import { firstValue, withMocks } from '../mock-host.ts';
import { trackWrites } from '../own-writes.ts';
import { runJetlab } from '../run-jetlab.ts';
import { badInput, tool } from '../tool.ts';

/** The fields that this tool needs from a line of `jetlab request run --json`. */
interface Sent {
  file: string;
  outcome: {
    isMet: boolean;
    unsent?: string[];
    steps: {
      name: string;
      answer: string | null;
      result: { headers?: [string, string][] } | null;
      checks: { text: string; found: string | null; result: string; hasCaveat?: boolean }[];
    }[];
  };
}

/** Every answer of a mock has this header, with the name of the mock. */
const MOCK_HEADER = 'Jetlab-Mock';
const MAX_ANSWER = 300;
const MAX_IN_ORDER = 10;
const MAX_REMARKS = 20;

interface RunningMock {
  id: string;
  file: string;
  subject: string;
  calls: number;
  problem: string | null;
  remarks: string[];
}

interface MockFiles {
  folder: string;
  files: { path: string; subject: string | null; problem: string | null }[];
}

export const runRequests = tool({
  name: 'run_requests',
  title: 'Run the request files of the project',
  description:
    "Sends the project's request files (YAML with `jetlab: request`), and checks what they expect. Returns for each file whether it is as expected (null if it was not fully checked), and each expectation that failed. The user is asked first. Files that need secrets or environment variables fail.",
  input: z.strictObject({
    paths: z.array(z.string()).default([]).describe('files or folders; by default all requests of the project'),
    variables: z.record(z.string(), z.string()).default({}).describe('values for {{name}}'),
    environment: z.string().optional().describe('one of jetlab.yaml'),
  }),
  does: 'changes',
  reachesPrograms: true,
  isLabOnly: true,
  needs: 'request',
  async run({ paths, variables, environment }, call) {
    const { cli, workspaceFlags } = call.session;
    const allowed = paths.map((path) => assistantGuard(cli).require(resolve(path)));
    const missing = paths.find((path) => !existsSync(resolve(path)));
    if (missing !== undefined) throw badInput('run_requests', `there is no file or folder ${missing}`);
    const files = paths.length === 0 ? 'all requests of the project' : `the requests in ${paths.join(', ')}`;
    const which = environment === undefined ? files : `${files} in the environment ${environment}`;
    const what = Object.keys(variables).length === 0 ? which : `${which} with ${JSON.stringify(variables)}`;
    const effect = 'They are sent as their files say. A request can change or delete data, as any message can.';
    call.agree({ kind: 'run', act: `send ${what}`, effect });
    await using _ = await trackWrites(call, Infinity, { hasProgram: true });
    // Leave the variables out of the note: they can hold secrets, and the timeline is stored and exported.
    await call.note('run', 'request run', `The assistant sends ${which}.`);
    const errors: string[] = [];
    const remarks: string[] = [];
    const given = Object.entries(variables).map(([name, value]) => `--var=${name}=${value}`);
    if (environment !== undefined) given.push(`--env=${environment}`);
    const printed = await runJetlab([...workspaceFlags, 'request', 'run', ...given, '--', ...allowed], {
      signal: call.signal,
      onError: ({ message }) => errors.push(message),
      onRemark: (line) => remarks.push(line),
      isEnough: (out) => out !== '' && errors.length === 0,
    });
    const all = printed.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as Sent)));
    const requests = all.map(briefOf);
    const results = new Set(requests.map(({ asExpected }) => asExpected));
    return {
      asExpected: results.has(false) ? false : results.has(null) ? null : true,
      notice: DATA_NOTICE,
      ...(remarks.length > 0 && { remarks: remarks.slice(0, MAX_REMARKS) }),
      ...(remarks.length > MAX_REMARKS && { moreRemarks: remarks.length - MAX_REMARKS }),
      // A long list is cut at its end, so put the requests that did not pass first.
      requests:
        requests.length > MAX_IN_ORDER
          ? [false, null, true].flatMap((result) => requests.filter(({ asExpected }) => asExpected === result))
          : requests,
    };
  },
});

function briefOf({ file, outcome: { isMet, steps, unsent } }: Sent) {
  const checks = steps.flatMap((step) => step.checks);
  const linesOf = (wanted: string) => {
    const lines = checks.flatMap(({ result, text, found }) => (result === wanted ? `${text}: ${found}` : []));
    return lines.length > 0 ? lines : undefined;
  };
  const answer = steps.at(-1)?.answer;
  const caveats = checks.flatMap(({ hasCaveat, text }) => (hasCaveat ? text : []));
  const headers = steps.flatMap(({ result }) => result?.headers ?? []);
  const mockNames = new Set(headers.flatMap(([name, value]) => (name === MOCK_HEADER ? value : [])));
  return {
    file,
    asExpected: isMet && linesOf('not-checked') !== undefined ? null : isMet,
    held: checks.filter(({ result }) => result === 'ruled-out').length,
    failedStep: isMet || (steps.length === 1 && !unsent?.length) ? undefined : `${steps.length}: ${steps.at(-1)?.name}`,
    notHeld: linesOf('found'),
    notChecked: linesOf('not-checked'),
    notSent: unsent?.length ? unsent : undefined,
    caveats: caveats.length > 0 ? caveats : undefined,
    answeredByMocks: mockNames.size > 0 ? [...mockNames] : undefined,
    lastAnswer: answer?.slice(0, MAX_ANSWER),
    isAnswerCut: (answer?.length ?? 0) > MAX_ANSWER || undefined,
  };
}

export const mocks = tool({
  name: 'mocks',
  title: 'List, start or stop mocks',
  description:
    "Lists the project's mocks, which answer in place of services that are not running, and starts or stops one. A mock that you start runs until you stop it or clean up, or until this session ends. Stopping another one asks the user.",
  input: z.strictObject({
    start: z.string().optional().describe('the path within the folder of mocks, as the list has it'),
    stop: z.string().optional(),
  }),
  does: 'changes',
  isLabOnly: true,
  needs: 'mock',
  async run(asked, call) {
    const host = withMocks((await call.lab()).host);
    const running = () => firstValue<RunningMock[]>(host, 'mock.running');
    const [{ folder, files }, before] = await Promise.all([firstValue<MockFiles>(host, 'mock.files'), running()]);
    // Also accept a path from the working directory, as `run_requests` takes it.
    const [start, stop] = [asked.start, asked.stop].map(
      (given) => given && (files.find(({ path }) => resolve(folder, path) === resolve(given))?.path ?? given),
    );
    if (start !== undefined && !files.some(({ path }) => path === start) && !before.some(({ file }) => file === start))
      throw badInput('mocks', `the folder of mocks has no mock ${start}`);
    const stopped = before.filter(({ file }) => file === stop);
    if (stopped.some(({ id }) => !call.session.mocks.has(id))) {
      const effect = 'The assistant has not started it. Programs that rely on it get no more answers.';
      call.agree({ kind: 'delete', act: `stop the mock ${stop}`, effect });
    }
    for (const { id } of stopped) await host.call('mock.stop', { id });
    if (stopped.length > 0) await call.note('run', `mock ${stop}`, `The assistant has stopped the mock ${stop}.`);
    if (start !== undefined && !before.some(({ file }) => file === start)) {
      await call.session.keep(async (own) => {
        const { id } = await withMocks(own).call('mock.start', { name: start });
        call.session.mocks.add(id);
      });
      await call.note('run', `mock ${start}`, `The assistant has started the mock ${start}.`);
    }
    const now = await running();
    // Also list the running mocks whose files are outside the folder. Such mocks can be started from the command line.
    const others = now.flatMap(({ file, subject }) =>
      files.some(({ path }) => path === file) ? [] : { path: file, subject, problem: null },
    );
    if (stop !== undefined && !before.some(({ file }) => file === stop) && !files.some(({ path }) => path === stop))
      throw badInput('mocks', `no mock has the path ${stop}`);
    return {
      mocks: [...files, ...others].map(({ path, subject, problem }) => {
        const live = now.find(({ file }) => file === path);
        return {
          path,
          subject: live?.subject ?? subject,
          isRunning: live !== undefined,
          requests: live?.calls,
          problem: problem ?? live?.problem ?? undefined,
          remarks: live?.remarks.length ? live.remarks : undefined,
        };
      }),
    };
  },
});
