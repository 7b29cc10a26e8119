import type { Fields } from '../imported-design.ts';
import { changed, type Remark } from '../remarks/remark.ts';

const MAX_NAMED = 12;

/**
 * Collects the defaults that a tool such as Terraform fills in and that differ from the server's. The design must spell
 * them out to create the same assets as the tool. They are reported as remarks, but do not fail `--strict`.
 */
export class ToolDefaults {
  readonly #tool: string;
  /** Maps each filled-in setting, such as `allow_direct: true`, to the line numbers of the assets that get it. */
  readonly #lines = new Map<string, Set<number>>();

  constructor(tool: string) {
    this.#tool = tool;
  }

  /**
   * Records the defaults that the tool has filled in for one stream or consumer.
   *
   * @param config a stream or consumer as the design has it
   * @param defaults the fields that the tool has filled in
   */
  add(config: Fields, defaults: readonly string[], line: number): void {
    for (const field of defaults.filter((name) => name in config)) {
      const setting = `${field}: ${String(config[field])}`;
      this.#lines.set(setting, (this.#lines.get(setting) ?? new Set<number>()).add(line));
    }
  }

  /** Returns one remark for each setting, not for each stream, so that these remarks do not crowd out the others. */
  remarks(): Remark[] {
    return [...this.#lines].map(([setting, [first, ...others]]) => {
      const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
      const also = others.length === 0 ? '' : ` Also at line ${others.slice(0, MAX_NAMED).join(', ')}${more}.`;
      return changed(`${setting} is implied here, as the default of ${this.#tool}.${also}`, first);
    });
  }
}
