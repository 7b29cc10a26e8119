const FRAME_MS = 16;

const waiting = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

/**
 * Schedules a callback to run once, in one batch with all callbacks scheduled within the same `FRAME_MS`. A burst of
 * values from the host then causes only one render.
 */
export function notifySoon(notification: () => void): void {
  waiting.add(notification);
  timer ??= setTimeout(() => {
    timer = undefined;
    const now = [...waiting];
    waiting.clear();
    for (const item of now) item();
  }, FRAME_MS);
}
