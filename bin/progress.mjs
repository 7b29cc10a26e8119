// Shows that a long step is still running. Plain JavaScript without newer syntax, like the launcher.
const TICK_MS = 1000;
const CLEAR_LINE = '\r\x1b[2K';

/**
 * Writes to standard error each second until `work` settles: the time so far on a terminal, and a dot elsewhere.
 *
 * @template T
 * @param {string} text
 * @param {Promise<T>} work
 * @returns {Promise<{ result: T, seconds: string }>}
 */
export async function withProgress(text, work) {
  const { stderr } = process;
  const startedAt = Date.now();
  const seconds = (digits) => ((Date.now() - startedAt) / 1000).toFixed(digits);
  stderr.write(`${text} …`);
  const timer = setInterval(() => stderr.write(stderr.isTTY ? `${CLEAR_LINE}${text} … ${seconds(0)} s` : '.'), TICK_MS);
  try {
    return { result: await work, seconds: seconds(1) };
  } finally {
    clearInterval(timer);
    stderr.write(stderr.isTTY ? CLEAR_LINE : '\n');
  }
}
