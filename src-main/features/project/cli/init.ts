import { existsSync, mkdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Command } from 'commander';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { askYes } from '#cli/confirm-loss.ts';
import { OutputFile } from '#cli/output-file.ts';
import { PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { projectError } from '../model/errors.ts';
import { CONFIG_FILE, firstProject, NOTHING_TAKEN } from '../model/init/first-project.ts';
import { designIn } from '../service/open-folder.ts';
import { findEarlierSetUp, readEarlierSetUp } from './earlier-set-up.ts';

export function initCommand(init: Command, cli: () => Cli): void {
  init
    .option('--from <file>', 'start from a Compose file or a nats-server.conf; a terminal offers those of the folder')
    .action(async (given: string | undefined, { from }: { from?: string }) => {
      // `cli()` is called first, so that a test that only parses the arguments stops here and writes no file.
      const { out } = cli();
      const folder = resolve(given ?? '.');
      const [file, configFile] = [join(folder, PROJECT_FILE), join(folder, CONFIG_FILE)];
      if (existsSync(file)) throw projectError('project-exists', { file });
      const found = from === undefined ? findEarlierSetUp(folder) : null;
      const isWanted = found !== null && (await askYes(cli(), `Start from ${basename(found)}?`));
      const source = isWanted ? found : (from ?? null);
      const taken = source === null ? NOTHING_TAKEN : readEarlierSetUp(resolve(source));
      if (taken.config.length > 0 && existsSync(configFile)) throw projectError('project-exists', { file: configFile });
      mkdirSync(folder, { recursive: true });
      if (taken.config.length > 0) new OutputFile(configFile, { name: 'empty' }).write(`${taken.config.join('\n')}\n`);
      new OutputFile(file, { name: 'empty' }).write(
        firstProject(basename(folder), { design: designIn(folder) }, taken),
      );
      out.answer({ file, from: source, left: taken.left }, () => [
        `Wrote ${file}${taken.config.length > 0 ? ` and ${CONFIG_FILE}` : ''}.`,
        ...(taken.left.length === 0 ? [] : ['Not taken:', ...taken.left.map((text) => `  ${text}`)]),
        ...(found === null || isWanted
          ? []
          : [
              `To start from ${basename(found)} instead, delete ${PROJECT_FILE} and use \`jetlab init --from ${basename(found)}\`.`,
            ]),
        'Start its lab with `jetlab up`, in this folder or below it.',
      ]);
    });
  explainArguments(init, 'the folder of the project; this one, unless given');
}
