import { gunzipSync } from 'node:zlib';
import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { askServers, type OnServers } from '#cli/on-servers.ts';
import { OutputFile, pageKind } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import { forTarget } from '#features/diagnosis/model/for-target.ts';
import { hasNoSpace } from '#platform/workspace/disk-space.ts';
import type { HealthReport } from '../model/report.ts';
import { auditLines } from './format.ts';

interface AuditOptions {
  save?: string;
  from?: string;
  report?: string;
}

const SNAPSHOT = { name: 'a file of audit --save', own: /^\{\s*"format":\s*"jetlab-health-picture"/ };
const MARKDOWN = { name: 'a report of an audit', own: /^# Audit of a NATS cluster\n\n\S+Z\n\n## Findings\n/ };
const PAGE = pageKind(MARKDOWN.name, 'Audit of a NATS cluster');

export function auditCommand(command: Command, cli: () => Cli): void {
  command
    .option('--save <file>', 'also write what the servers reported to a file, so that somebody else can check it')
    .option('--from <file>', 'check such a file; needs no lab')
    .option('--report <file>', 'also write the result as one page: Markdown for .md, otherwise HTML')
    .action(async (options: AuditOptions, command: Command) => {
      const { from } = options;
      if (options.save !== undefined && from !== undefined) command.error('error: use --save or --from, not both');
      const isMarkdown = options.report?.endsWith('.md');
      const page = OutputFile.optional(options.report, isMarkdown ? MARKDOWN : PAGE);
      const { result, to } = await auditOf(cli(), from, OutputFile.optional(options.save, SNAPSHOT));
      const report = forTarget(result, cli().site, to);
      if (page !== undefined) {
        const { auditMarkdown, auditPage } = await import('./audit-page.ts');
        page.write(isMarkdown ? auditMarkdown(report) : auditPage(report));
      }
      cli().out.answer(report, (style) => auditLines(report, style, command.optsWithGlobals()['verbose'] === true));
      // Check the lab's disk here, because no server reports a full disk before a write fails. Setting the exit code is
      // enough: whenever a command fails while the disk is full, the CLI prints a note about the disk.
      const isDiskFull = from === undefined && cli().context === null && hasNoSpace(cli().workspaceDir);
      if (isDiskFull || report.findings.some(({ severity }) => severity !== 'info')) process.exitCode = EXIT.refused;
    });
}

async function auditOf(
  cli: Cli,
  from: string | undefined,
  save: OutputFile | undefined,
): Promise<OnServers<HealthReport>> {
  if (save === undefined && from === undefined) return askServers(cli, (host) => host.call('health.audit', null));
  const { result: text, to } =
    from === undefined
      ? await askServers(cli, async (host) =>
          gunzipSync(Buffer.from(await host.call('health.picture', null), 'base64')).toString(),
        )
      : { result: readTextFile(from), to: null };
  save?.write(text);
  const { readSnapshot } = await import('../model/snapshot-file.ts');
  const { judgeHealth } = await import('../model/judge-health.ts');
  return { result: judgeHealth(readSnapshot(text, from ?? 'The answer')).report, to };
}
