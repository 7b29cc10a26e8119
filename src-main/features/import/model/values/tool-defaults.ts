import type { Fields } from '../imported-design.ts';
import { remark, type Remark } from '../remarks/remark.ts';

/**
 * Names the defaults that a tool such as Terraform fills in and that differ from the server's. The design must spell
 * them out to create the same assets as the tool.
 *
 * @param defaults the fields of `config` that the tool has filled in
 */
export function toolDefaults(tool: string, config: Fields, defaults: readonly string[], line: number): Remark[] {
  return defaults
    .filter((field) => field in config)
    .map((field) => remark('tool-default', line, { field, value: String(config[field]), tool }));
}
