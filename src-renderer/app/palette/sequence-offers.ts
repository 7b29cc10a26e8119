import { shellWord } from '#basics/text/shell-word.ts';
import { commandHere } from '#renderer/state/command-target.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { count } from '#renderer/ui/figures.ts';
import type { ResultGroup } from './palette-results.ts';

/**
 * Returns the palette's rows for a query such as `# 1686512`, one for each stream whose range includes that sequence.
 * Enter shows the message. Copying a row gives the terminal command that reads the message.
 */
export function sequenceOffers(text: string, world: World): ResultGroup[] {
  const seq = Number(text.replaceAll(/[,\s]/g, ''));
  if (!text || !Number.isSafeInteger(seq) || seq < 1) return [];
  const holders = (world.streams ?? []).filter((stream) => stream.first_seq <= seq && seq <= stream.last_seq);
  if (holders.length === 0) return [];
  return [
    {
      heading: 'Show the message',
      results: holders.map((stream) => ({
        ranges: [],
        offer: {
          key: `sequence ${stream.name}`,
          group: 'places',
          icon: 'hash',
          title: `${count(seq)} of ${stream.name}`,
          detail: stream.subjects.join(' '),
          kind: 'plain',
          cli: commandHere(world, `nats stream get ${shellWord(stream.name)} ${seq}`),
          run: async () => navigate(`${streamPath(stream.name, 'messages')}/${seq}`),
        },
      })),
    },
  ];
}
