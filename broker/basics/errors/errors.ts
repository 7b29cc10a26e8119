/*
 * Each error that Jetlab can explain has a code, details as fields, a message built from these details, and help on
 * what to do next. Screens check the code, never the text. Each area of the code lists its errors in a catalogue, in
 * its own `errors.ts`.
 */

export interface Explanation {
  /** What happened, with the facts. One or two sentences. */
  message: string;
  /** What to do next. */
  help: string;
}

/**
 * The registry of error catalogues. Each catalogue adds itself to this interface with `declare module`, so that the
 * compiler knows every error code and the type of its details.
 */
export interface Catalogues {}

type Explain<C> = {
  [S in keyof Catalogues]: C extends keyof Catalogues[S] ? Catalogues[S][C] : never;
}[keyof Catalogues];
export type ErrorCode = { [S in keyof Catalogues]: keyof Catalogues[S] }[keyof Catalogues];
export type ErrorDetails<C extends ErrorCode> =
  Explain<C> extends (details: infer Details) => unknown ? Details : never;

/** An error as data: sent to the window, printed by `--json`, and shown on screens. */
export interface ErrorData {
  code: ErrorCode;
  message: string;
  help: string;
  details: Record<string, unknown>;
  /** The original message of the server or the system. The window shows it on request. */
  cause?: string;
}

/** An expected error from a catalogue. Any other thrown value is a bug. */
export class JetlabError<C extends ErrorCode = ErrorCode> extends Error {
  readonly code: C;
  readonly details: ErrorDetails<C>;
  readonly help: string;

  private constructor({ code, message, help, details }: ErrorData, options?: ErrorOptions) {
    super(message, options);
    this.name = 'JetlabError';
    this.code = code as C;
    this.details = details as ErrorDetails<C>;
    this.help = help;
  }

  toData(): ErrorData {
    const data: ErrorData = {
      code: this.code,
      message: this.message,
      help: this.help,
      details: this.details as Record<string, unknown>,
    };
    const cause = messageOf(this.cause);
    return cause === undefined ? data : { ...data, cause };
  }

  /**
   * Rebuilds an error from the result of `toData`, which may come from another process or another version of Jetlab.
   */
  static fromData<C extends ErrorCode = ErrorCode>(data: ErrorData, cause: unknown = data.cause): JetlabError<C> {
    return new JetlabError(data, cause === undefined ? {} : { cause });
  }
}

/** Returns the function that creates the errors of a catalogue: `throw kvError('key-not-found', { bucket, key })`. */
export function defineErrors<Catalogue extends Record<string, (details: never) => Explanation>>(catalogue: Catalogue) {
  return <C extends keyof Catalogue & ErrorCode>(
    code: C,
    details: Parameters<Catalogue[C]>[0],
    options?: ErrorOptions,
  ): JetlabError<C> => {
    const explain = catalogue[code] as (details: unknown) => Explanation;
    return JetlabError.fromData({ code, details, ...explain(details) }, options?.cause);
  };
}

export function isJetlabError<C extends ErrorCode>(error: unknown, code?: C): error is JetlabError<C> {
  return error instanceof JetlabError && (code === undefined || error.code === code);
}

function messageOf(cause: unknown): string | undefined {
  if (cause === undefined) return undefined;
  return cause instanceof Error ? cause.message : String(cause);
}
