import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Tried } from '../model/isolation/access.ts';
import { describeAccess } from '../model/isolation/describe.ts';
import { isolationOf, type Isolation } from '../model/isolation/isolation.ts';
import { acrossTenants, tenantPlaceholder } from '../model/isolation/tenants.ts';
import { requireComplete } from '../model/text/require-complete.ts';
import { readAndWarn, type ReadDesign } from './design-file.ts';
import { isolationLines } from './format/isolation.ts';

/** Adds the command `jetlab design isolation`. */
export function addIsolationCommand(design: Command, cli: () => Cli): void {
  design
    .command('isolation <file>')
    .description('tell for each pair of roles who can read or write whose subjects')
    .option('--try', 'ask a real nats-server that has these permissions; it is started for this, and ended')
    .option(
      '--tenants <placeholder>',
      'the placeholder that tells tenants apart (default: one named tenant, org or workspace)',
    )
    .option('--strict', 'end with exit code 10 if a role can do more than the design plans')
    .action(async (file: string, options: { try?: boolean; tenants?: string; strict?: boolean }) => {
      const read = readAndWarn(cli(), file);
      // Refuse an incomplete design: a role whose permissions could not all be read would be allowed more than
      // intended.
      requireComplete(file, read.problems, 'applied');
      const isolation = isolationOf(read.design);
      const tenant = options.tenants ?? tenantPlaceholder(read.design);
      const tenants = tenant === null ? [] : acrossTenants(read.design, tenant);
      const tried = options.try === true ? await tryAll(cli(), read, isolation) : null;
      cli().out.answer({ ...isolation, tenants, tried: tried && Object.fromEntries(tried) }, (style) =>
        isolationLines(isolation, tenants, tried, style),
      );
      const isOpen = isolation.pairs.some((pair) => pair.reads.more + pair.writes.more > 0) || tenants.length > 0;
      if (options.strict === true && isOpen) process.exitCode = EXIT.fail;
    });
}

async function tryAll(cli: Cli, { design }: ReadDesign, { pairs }: Isolation): Promise<Map<string, Tried>> {
  const [{ tryAccesses }, { cacheDir, resolveServerProgram }] = await Promise.all([
    import('../service/isolation/try-access.ts'),
    import('#broker/cluster/provision/index.ts'),
  ]);
  const program = await resolveServerProgram({
    cacheDir: cacheDir(process.env),
    bundledDir: cli.install.bundledDir,
    env: process.env,
    onProgress: ({ text }) => cli.out.remark(text),
  });
  const accesses = pairs.flatMap((pair) => [...pair.reads.accesses, ...pair.writes.accesses]);
  const tried = await tryAccesses(program.path, design, accesses);
  return new Map(accesses.map((access, at) => [describeAccess(access), tried[at] as Tried]));
}
