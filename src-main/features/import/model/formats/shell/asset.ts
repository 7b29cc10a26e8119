import type { Fields } from '../../imported-design.ts';
import type { Reason } from '../../remarks/remark.ts';

/** The stream or consumer of one command. */
export interface Asset {
  name: string;
  /** For a consumer, the name of its stream. */
  stream?: string;
  config: Fields;
  problems: Reason[];
  /** The fields for which the `nats` command supplies a default, because the command line does not set them. */
  defaults?: string[];
  /** What is assumed or changed for it. */
  remarks?: Reason[];
  /** Why the command creates nothing. */
  refusal?: Reason;
}
