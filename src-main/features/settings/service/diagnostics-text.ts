import { open, readdir } from 'node:fs/promises';
import { arch, cpus, homedir, release, totalmem } from 'node:os';
import { join } from 'node:path';
import { maskSecrets } from '#broker/cluster/config/index.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { WorkspaceFiles } from '#platform/workspace/paths.ts';

/**
 * How many bytes from the end of each log are included. A bug report on the web is limited to about 65,000 characters.
 */
const LOG_BYTES = 12_000;

interface Facts {
  files: WorkspaceFiles;
  version: string;
  /** The facts that only a running host knows; `null` if no host is running. */
  running: { hostKind: string; lab: LabSnapshot; events: readonly TimelineEvent[] } | null;
}

/**
 * Builds the text for a bug report: versions, the state of the cluster, the latest events and the end of each log. It
 * also works without a running lab, because the text is needed most when the lab does not start.
 */
export async function diagnosticsText({ files, version, running }: Facts): Promise<string> {
  const nodes = await readdir(files.lab, { withFileTypes: true }).catch(() => []);
  const logs = [
    { title: 'Log of the host', path: files.hostLog },
    ...nodes
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => ({ title: `Log of ${name}`, path: join(files.lab, name, 'nats.log') }))
      .toSorted((a, b) => a.title.localeCompare(b.title)),
  ];
  const ends = await Promise.all(
    logs.map(async ({ title, path }) => {
      const lines = await lastLines(path);
      return lines.length === 0 ? [] : section(title, lines);
    }),
  );
  const text = [
    '# Jetlab diagnostics',
    '',
    'Passwords, tokens and keys are masked. Names of streams and subjects are not: read this before you send it.',
    ...section('Versions', [
      `Jetlab ${version}${running ? `, ${running.hostKind} host` : ', no host is running'}`,
      `Node ${process.versions.node}`,
      `${process.platform} ${release()}, ${arch()}, ${cpus().length} CPUs, ${Math.round(totalmem() / 2 ** 30)} GiB`,
    ]),
    ...(running ? [...labLines(running.lab), ...section('Latest events', running.events.map(eventLine))] : []),
    ...ends.flat(),
  ].join('\n');
  return `${withoutHome(maskSecrets(text))}\n`;
}

function labLines(lab: LabSnapshot): string[] {
  const { program, failure, meta, ports } = lab;
  return section('Cluster', [
    `phase ${lab.phase}, ${lab.persistence}, ports from ${ports.base}`,
    program
      ? `nats-server ${program.version}, ${program.source}, verified by ${program.verification}`
      : 'no nats-server',
    `meta leader ${meta.leader ?? 'unknown'}`,
    ...lab.nodes.map(({ name, state }) => `${name}: ${formatState(state)}`),
    ...lab.links.map(({ id, mode, route }) => `link ${id}: ${mode}, route ${route}`),
    ...(failure ? [`failure ${failure.code}: ${failure.message}`] : []),
    ...lab.boot.map(({ id, state, evidence }) => `start, ${id}: ${state}${evidence && `, ${evidence}`}`),
  ]);
}

function formatState(state: NodeState): string {
  return state.at === 'crashed' ? [`crashed ${state.crashes} times`, ...state.logTail].join('; ') : state.at;
}

const eventLine = ({ at, title, text }: TimelineEvent): string => `${new Date(at).toISOString()} ${title}. ${text}`;

/** Formats a section with indented lines, so that Markdown shows them unchanged. */
function section(title: string, lines: readonly string[]): string[] {
  return ['', `## ${title}`, '', ...lines.map((line) => `    ${line.replaceAll('\n', ' ')}`)];
}

async function lastLines(path: string): Promise<string[]> {
  try {
    await using file = await open(path);
    const { size } = await file.stat();
    const start = Math.max(0, size - LOG_BYTES);
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(LOG_BYTES), position: start });
    const lines = buffer.toString('utf8', 0, bytesRead).trimEnd().split('\n');
    return start === 0 ? lines.filter(Boolean) : lines.slice(1);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? [] : [`cannot be read: ${String(error)}`];
  }
}

/** Replaces the home folder with `~`, because it usually contains the user's name. */
function withoutHome(text: string): string {
  const home = homedir();
  // Also replace the path with doubled backslashes, as JSON writes a Windows path.
  return home.length < 2 ? text : text.replaceAll(home, '~').replaceAll(home.replaceAll('\\', '\\\\'), '~');
}
