import { Option, type Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { lacksForPrograms } from '#features/access/model/may.ts';
import { addressLines } from '#features/cluster/cli/open-addresses.ts';
import { otherSites } from '#features/cluster/cli/other-sites.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { connectionHelp } from '#features/codegen/model/connection-snippets.ts';
import { ListenerName } from '../model/state.ts';
import { printVia, readVia } from './connect-via.ts';

const LANGUAGES = connectionHelp([]).snippets.map(({ language }) => typed(language));

export function connectCommand(command: Command, cli: () => Cli): void {
  command
    .addOption(new Option('--lang <language>', 'print a small program in this language').choices(LANGUAGES))
    .option('--user <name>', 'log in as this user of the lab')
    .addOption(
      new Option('--via <listener>', 'connect a browser app, an MQTT client, or a container or device').choices(
        ListenerName.options,
      ),
    )
    .addOption(new Option('--sample', 'with --via: print only the sample').conflicts('lang'))
    .action((options: { lang?: string; user?: string; via?: ListenerName; sample?: true }) => {
      const refuse = (text: string) => command.error(`error: ${text}`, { code: 'commander.conflictingOption' });
      if (options.sample && !options.via) refuse('--sample needs --via');
      if (options.via && cli().context !== null) refuse('--via is for the lab, so it cannot be used with --context');
      if (options.lang && options.via && options.via !== 'network')
        refuse(`--via ${options.via} has one sample; print it with --sample`);
      return withLab(cli(), async (lab) => {
        const via = options.via && (await readVia(lab, options.via, options.user ?? null));
        if (options.via && via && options.lang === undefined)
          return printVia(cli(), options.via, via, options.sample ?? false);
        const snapshot = cli().context === null ? await valueOf(lab, 'lab.snapshot', null) : null;
        const { servers: urls, login } = snapshot
          ? {
              servers: via?.urls ?? clientUrls(snapshot),
              login: via?.login ?? (await lab.host.call('access.help', { user: options.user ?? null })),
            }
          : await lab.host.call('site.help', null);
        const access = snapshot && (await valueOf(lab, 'access.state', null));
        const user = access?.accounts.flatMap(({ users }) => users).find(({ name }) => name === options.user);
        const lacks = user && lacksForPrograms(user);
        if (lacks) cli().out.remark(lacks);
        const { snippets: all, ...help } = connectionHelp(urls, login);
        const snippets = all.filter(({ language }) => typed(language) === options.lang);
        const listeners = snapshot ? await lab.host.call('listener.addresses', null) : [];
        cli().out.answer(
          {
            urls,
            ...(listeners.length > 0 && { listeners }),
            ...help,
            login,
            snippets: options.lang === undefined ? all : snippets,
          },
          (style) => {
            if (options.lang !== undefined) return snippets.flatMap(({ code }) => code.trimEnd().split('\n'));
            const env = process.platform === 'win32' ? help.envLines.powershell : help.envLines.posix;
            return [
              ...urls,
              ...(snapshot ? otherSites(snapshot) : []),
              ...addressLines(listeners),
              '',
              ...env.split('\n'),
              help.natsContextCommand,
              '',
              style.faint(`Programs: --lang ${LANGUAGES.join(', ')}.`),
              ...(snapshot
                ? [style.faint(`Browsers, MQTT, containers: --via ${ListenerName.options.join(', ')}.`)]
                : []),
            ];
          },
        );
      });
    });
}

/**
 * Returns a language's name as it is typed on the command line: `#` becomes "sharp", because a shell treats it as the
 * start of a comment.
 */
function typed(language: string): string {
  return language.toLowerCase().replace('#', 'sharp');
}
