import type { Page } from '@playwright/test';

/** Counts the frames that the page draws from now on. */
export async function countFrames(page: Page): Promise<void> {
  await page.evaluate(() => {
    const times: number[] = [];
    const frame = (at: number): void => {
      if ((window as unknown as { frameTimes: number[] }).frameTimes !== times) return;
      times.push(at);
      requestAnimationFrame(frame);
    };
    Object.assign(window, { frameTimes: times });
    requestAnimationFrame(frame);
  });
}

/**
 * Returns the frame rate since `countFrames`, as the mean and for the worst whole second, and the longest frame's time.
 */
export async function framesOf(page: Page): Promise<{ mean: number; worstSecond: number; longestMs: number }> {
  return page.evaluate(() => {
    const { frameTimes: times } = window as unknown as { frameTimes: number[] };
    const first = times[0] ?? 0;
    const last = times.at(-1) ?? first;
    const bySecond = new Map<number, number>();
    for (const at of times) {
      const second = Math.floor((at - first) / 1_000);
      bySecond.set(second, (bySecond.get(second) ?? 0) + 1);
    }
    bySecond.delete(Math.floor((last - first) / 1_000));
    const gaps = times.slice(1).map((at, i) => at - (times[i] ?? at));
    return {
      mean: Math.round((times.length / Math.max(1, last - first)) * 10_000) / 10,
      worstSecond: Math.min(...bySecond.values()),
      longestMs: Math.round(Math.max(0, ...gaps)),
    };
  });
}

/** Size of the page's heap in bytes. */
export async function heapOf(page: Page): Promise<number> {
  return page.evaluate(
    () => (performance as unknown as { memory?: { usedJSHeapSize: number } }).memory?.usedJSHeapSize ?? 0,
  );
}
