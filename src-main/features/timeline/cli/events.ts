import type { Command } from 'commander';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { follow } from '#cli/follow.ts';
import { withLab } from '#cli/lab.ts';
import { eventLine } from '#features/event/cli/format.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

interface EventsOptions {
  follow?: boolean;
  limit: number;
}

export function eventsCommand(command: Command, cli: () => Cli): void {
  command
    .option('-f, --follow', 'keep showing new events; an event appears again when its end or its cause is known')
    .option('-n, --limit <n>', 'how many earlier events to show first, at most 500', integer(0, 500), 50)
    .action((options: EventsOptions) =>
      withLab(cli(), (lab) =>
        follow(lab, cli(), {
          feed: 'timeline.live',
          params: null,
          goesOn: options.follow === true,
          held: (events) => events.slice(options.limit === 0 ? Infinity : -options.limit),
          write: (event: TimelineEvent) => cli().out.item(event, (style) => eventLine(event, style)),
        }),
      ),
    );
}
