import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { fillLab, type LabSize } from '../fill-lab.ts';
import { madeUp } from '../made-up-design.ts';
import { openBrowser } from '../open-browser.ts';
import { WebLab } from '../web-lab.ts';
import { EMPTY, timeCommands } from './commands.ts';
import { timeScreens } from './screens.ts';

const USUAL: LabSize = { streams: 20, messages: 3_000, objects: 50 };
const LARGER = 10;

/** Times the commands and the first rows of the screens, on a lab of usual size and on one ten times as large. */
export async function sweep({ rounds }: { rounds: number }): Promise<object> {
  const [usual, large] = [await timeAll(1, rounds), await timeAll(LARGER, rounds)];
  const emptyMs = usual.get(EMPTY) ?? Number.NaN;
  const rows = [...usual].map(([name, ms]) => ({ name, ms, largeMs: large.get(name) ?? Number.NaN }));
  const isCommand = (name: string) => !name.startsWith('/');
  return {
    usualAndLargeMs: Object.fromEntries(
      rows.map(({ name, ms, largeMs }) => [name, `${ms.toFixed(0)}, ${largeMs.toFixed(0)}`]),
    ),
    overTwiceAnEmptyNode: rows
      .filter(({ name, ms }) => isCommand(name) && ms > 2 * emptyMs)
      .toSorted((a, b) => b.ms - a.ms)
      .map(({ name, ms }) => `${name}: ${(ms / emptyMs).toFixed(1)}`),
    growsFasterThanItsJob: rows
      .filter(({ name, ms, largeMs }) => {
        const fixedMs = isCommand(name) ? emptyMs : 0;
        return largeMs - fixedMs > LARGER * (ms - fixedMs);
      })
      .map(({ name }) => name),
    wanted: 'both lists empty, mcp aside',
  };
}

async function timeAll(scale: number, rounds: number): Promise<Map<string, number>> {
  const { streams, messages, objects } = USUAL;
  using folder = tempFolder('jetlab-sweep-');
  const design = JSON.stringify({ ...madeUp(60 * scale, 6 * scale, 12 * scale), name: 'plan' }, null, 2);
  mkdirSync(join(folder.path, 'designs'));
  for (const file of ['plan.yaml', 'designs/plan.yaml']) writeFileSync(join(folder.path, file), design);
  await using lab = await WebLab.start(folder.path);
  await fillLab(lab.clientUrls, { streams: streams * scale, messages: messages * scale, objects: objects * scale });
  const commands = await timeCommands(folder.path, rounds);
  await using browser = await openBrowser();
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  await page.goto(lab.url);
  await page.getByRole('main').first().waitFor();
  return new Map([...commands, ...(await timeScreens(page, rounds))]);
}
