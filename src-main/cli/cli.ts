import type { Command } from 'commander';
import type { CommandTarget } from '#features/codegen/model/shown-command.ts';
import type { HostEntries } from '#platform/workspace/entries.ts';
import type { Output } from './output.ts';

/** The options of `jetlab` itself, which every command accepts. */
export interface GlobalOptions {
  workspace?: string | undefined;
  context?: string | undefined;
  json?: boolean;
  verbose?: boolean;
}

/** What every command receives. */
export interface Cli {
  out: Output;
  /** Reading this or `project` throws if the project of the folder is refused. */
  readonly workspaceDir: string;
  /** The `jetlab.yaml` of the lab; `null` if it belongs to no project. */
  readonly project: string | null;
  /** The name of the connection to work on; `null` for the lab. */
  context: string | null;
  /**
   * The connection or workspace in use. When Jetlab's output suggests a command, that command names this target too, so
   * that it reaches the same servers.
   */
  site: CommandTarget;
  /**
   * Who the timeline names as the author of this command's actions: `assistant` for a command that `jetlab mcp` has
   * started, otherwise `cli`.
   */
  actor: 'cli' | 'assistant';
  install: Install;
  interrupt: Interrupt;
  /** Whether `jetlab` has this command. It can be missing if an optional feature was left out of the build. */
  hasCommand(name: string): boolean;
  /**
   * Builds the Commander program for another command line, so that the help and the shell completion can inspect that
   * command's options.
   */
  programFor(args: readonly string[]): Promise<Command>;
  /** Returns a `Cli` like this one for other global options, such as another workspace. */
  withOptions(options: GlobalOptions): Cli;
}

/** The paths of Jetlab's own entry files. They depend on whether Jetlab runs from its sources or from a build. */
export interface Install extends HostEntries {
  /** The entry file of the `jetlab` command line, so that a command can start another `jetlab` process. */
  self: string;
}

/** `timeout` signals both its command and its process group. Signals within this time count as one. */
const SAME_SIGNAL_MS = 200;

/**
 * Handles Ctrl C. A command that must clean up calls `requested` to be told of it. If no command has done so, the
 * process exits at once. A second Ctrl C always exits.
 */
export class Interrupt {
  #end: (() => void) | null = null;
  #endsWithReader = false;
  #signalledAt = -Infinity;
  readonly #exit: () => void;

  constructor(exit: () => void) {
    this.#exit = exit;
  }

  /** Resolves at the first Ctrl C or termination signal. */
  requested(): Promise<void> {
    return new Promise((resolve) => {
      this.#end = resolve;
    });
  }

  /**
   * Lets the process exit with 0 once nobody reads its output, as in `jetlab events --follow | head`. Call it in a
   * command that prints without an end. Any other command finishes its work, so that its exit code is its real result.
   */
  endWithReader(): void {
    this.#endsWithReader = true;
  }

  get endsWithReader(): boolean {
    return this.#endsWithReader;
  }

  signalled(now = performance.now()): void {
    if (now - this.#signalledAt < SAME_SIGNAL_MS) return;
    this.#signalledAt = now;
    const end = this.#end;
    this.#end = null;
    if (end) end();
    else this.#exit();
  }
}
