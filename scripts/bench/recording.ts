import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { deltaOf } from '#features/recording/model/delta.ts';
import { FrameCursor } from '#features/recording/model/frames.ts';
import type { RecordedFrame } from '#features/recording/model/recording.ts';
import { WebLab } from './web-lab.ts';

/**
 * Measures the cost of recording a lab, idle and under load: the bytes per minute before and after compression, and the
 * CPU time to find, write and compress the changes. The CPU time is measured by repeating that work on the recorded
 * data.
 */
export async function recording(options: { seconds: number }): Promise<object> {
  using folder = tempFolder('jetlab-recording-');
  await using lab = await WebLab.start(folder.path);
  await lab.control.call('stream.create', {
    name: 'LOADED',
    subjects: ['loaded'],
    retention: 'limits',
    storage: 'file',
    num_replicas: 3,
    max_bytes: 256 * 1024 * 1024,
  });
  const idle = await costOf(lab, options.seconds);
  await lab.control.call('load.start', { stream: 'LOADED', subjects: ['loaded'], rate: 1_000, size: 256 });
  const load = await costOf(lab, options.seconds);
  await lab.control.call('load.stop', null);
  return { seconds: options.seconds, idle, load };
}

async function costOf(lab: WebLab, seconds: number): Promise<object> {
  const from = Date.now();
  await delay(seconds * 1_000);
  const to = Date.now();
  const frames: RecordedFrame[] = [];
  for (let time: number | null = from; time !== null && time < to;) {
    const chunk: { frames: RecordedFrame[]; until: number; open: boolean } | null = await lab.control.call(
      'recording.chunk',
      { recording: null, time },
    );
    frames.push(...(chunk?.frames ?? []));
    time = chunk && !chunk.open ? chunk.until + 1 : null;
  }
  const reported = frames.filter((frame) => frame.t >= from && frame.t <= to);
  const cursor = new FrameCursor(frames);
  const values = reported.map((frame) => [...cursor.at(frame.t)]);
  const startedAt = process.cpuUsage();
  let text = '';
  for (const [index, now] of values.entries()) {
    const before = new Map(values[index - 1] ?? []);
    const changes = now.map(([name, value]) => [name, deltaOf(before.get(name), value)]);
    text += `${JSON.stringify({ t: reported[index]?.t, d: Object.fromEntries(changes.filter(([, one]) => one !== null)) })}\n`;
    JSON.parse(text.slice(text.lastIndexOf('\n', text.length - 2) + 1));
  }
  const kept = gzipSync(text).length;
  const used = process.cpuUsage(startedAt);
  const minutes = (to - from) / 60_000;
  const perMinute = (figure: number): number => Math.round(figure / minutes);
  return {
    framesPerMinute: perMinute(reported.length),
    writtenBytesPerMinute: perMinute(text.length),
    keptBytesPerMinute: perMinute(kept),
    cpuMsPerMinute: perMinute((used.user + used.system) / 1_000),
  };
}
