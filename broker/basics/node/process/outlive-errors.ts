const reporters: ((error: Error) => void)[] = [];

/**
 * Keeps this process running after an exception or a rejection that nothing has handled. Its end would take the
 * servers with it, and their streams in memory. Of several callers, the latest gets the errors.
 */
export function outliveErrors(report: (error: Error) => void): Disposable {
  if (reporters.push(report) === 1) process.on('uncaughtException', take).on('unhandledRejection', take);
  return {
    [Symbol.dispose]() {
      if (reporters.includes(report)) reporters.splice(reporters.indexOf(report), 1);
      if (reporters.length === 0) process.off('uncaughtException', take).off('unhandledRejection', take);
    },
  };
}

function take(reason: unknown): void {
  try {
    reporters.at(-1)?.(reason instanceof Error ? reason : new Error(String(reason)));
  } catch {
    // An error in this handler would end the process.
  }
}
