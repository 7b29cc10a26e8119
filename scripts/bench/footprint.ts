import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { cpuTicks, familyOf, type ProcessFigures } from './processes.ts';
import { WebLab } from './web-lab.ts';

/**
 * Measures the resources that Jetlab itself uses: the CPU time of its idle processes while a page is open, the memory
 * of the host and the page after the load generator has run for a long time, and the size of the page's initial code.
 */
export async function footprint(options: { idleSeconds: number; loadSeconds: number }): Promise<object> {
  using folder = tempFolder('jetlab-footprint-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('heading', { name: 'Cluster' }).waitFor();
  const idle = await idleCpu(lab, options.idleSeconds);

  await lab.control.call('stream.create', {
    name: 'LOADED',
    subjects: ['loaded'],
    retention: 'limits',
    storage: 'file',
    num_replicas: 3,
    max_age: 0,
    max_bytes: 256 * 1024 * 1024,
  });
  const before = await memory(lab, page);
  await lab.control.call('load.start', { stream: 'LOADED', subjects: ['loaded'], rate: 1_000, size: 256 });
  await delay(options.loadSeconds * 1_000);
  const after = await memory(lab, page);
  await lab.control.call('load.stop', null);
  return {
    idleCpuPercentOfOneCore: { ...idle, seconds: options.idleSeconds, wanted: '< 3 %' },
    memoryMB: { before, after, secondsOfLoad: options.loadSeconds },
    rendererFirstLoad: { ...(await firstLoadSize()), wanted: '≤ 350 kB gz' },
  };
}

function ownProcesses(lab: WebLab): ProcessFigures[] {
  return familyOf(lab.process.pid ?? -1).filter((figures) => !figures.command.includes('nats-server'));
}

async function idleCpu(lab: WebLab, seconds: number): Promise<{ percent: number }> {
  await delay(5_000);
  const used = async (): Promise<number> => {
    const ticks = await Promise.all(ownProcesses(lab).map(({ pid }) => cpuTicks(pid)));
    return ticks.reduce((sum, count) => sum + count, 0);
  };
  const before = await used();
  await delay(seconds * 1_000);
  return { percent: Number(((await used()) - before).toFixed(0)) / seconds };
}

async function memory(lab: WebLab, page: Page): Promise<object> {
  const megabytes = (bytes: number): number => Number((bytes / 1e6).toFixed(1));
  const host = Object.fromEntries(
    ownProcesses(lab).map((figures) => [
      /([\w-]+)\.js/.exec(figures.command)?.[1] ?? figures.command,
      megabytes(figures.residentBytes),
    ]),
  );
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return { ...host, pageHeap: megabytes(usedSize) };
}

/**
 * Returns the gzipped size of the page's initial load: the scripts and styles that index.html names, and their static
 * imports.
 */
async function firstLoadSize(): Promise<{ gzipKB: number; files: string[] }> {
  const dir = join(import.meta.dirname, '../../out/renderer');
  const html = await readFile(join(dir, 'index.html'), 'utf8');
  const named = [...html.matchAll(/(?:src|href)="[./]*(assets\/[^"]+\.(?:js|css))"/g)].map((match) => match[1] ?? '');
  const assets = await readdir(join(dir, 'assets'));
  const files = new Set(named);
  for (const file of files) {
    if (!file.endsWith('.js')) continue;
    const code = await readFile(join(dir, file), 'utf8');
    for (const [, imported] of code.matchAll(/(?:import|from)\s*"\.\/([^"]+\.js)"/g)) {
      if (imported !== undefined && assets.includes(imported)) files.add(`assets/${imported}`);
    }
  }
  let bytes = 0;
  for (const file of files) bytes += gzipSync(await readFile(join(dir, file))).length;
  return { gzipKB: Number((bytes / 1_000).toFixed(1)), files: [...files] };
}
