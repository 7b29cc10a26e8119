/**
 * Sets up a child process to handle its parent's IPC messages. The child is detached, so that Ctrl-C in the parent's
 * terminal does not reach it. When the parent exits, the IPC channel closes, and the child exits too.
 *
 * @param what the child's name at the start of a sentence: "The load process"
 * @param take handles a message, and never rejects
 */
export function serveParent(what: string, take: (message: unknown) => Promise<void>): void {
  if (process.send === undefined) {
    process.stderr.write(`${what} is a part of Jetlab. You cannot start it yourself.\n`);
    process.exit(2);
  }
  process.on('message', (message) => void take(message));
  process.on('disconnect', () => process.exit(0));
  process.on('SIGTERM', () => process.exit(0));
  // Ignores the signals of the terminal. They are meant for the parent, which decides what to do.
  process.on('SIGINT', () => undefined);
  process.on('SIGHUP', () => undefined);
}

/**
 * Sends a message to the parent. Does nothing if the IPC channel has closed, because this process is then about to
 * exit.
 */
export function sendToParent(message: object): void {
  if (process.connected) process.send?.(message);
}
