import type { Fields } from '../../imported-design.ts';

/** The stream or consumer of one command. */
export interface Asset {
  name: string;
  /** For a consumer, the name of its stream. */
  stream?: string;
  config: Fields;
  problems: string[];
  /** The fields for which the `nats` command supplies a default, because the command line does not set them. */
  defaults?: string[];
  /** A sentence about the options whose 0 sets no value. */
  zeros?: string | null;
  /** The durations of a `--config` file that are taken as nanoseconds, and may be meant otherwise. */
  doubtfulDurations?: string[];
  /** Why the command creates nothing. */
  refusal?: string;
}
