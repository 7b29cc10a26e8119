import type { ConsumerTrouble } from '#features/stream/model/consumer.ts';
import type { Finding } from '../finding.ts';
import type { Rule } from '../rule.ts';
import type { ConsumerCase } from './case.ts';

/** A rule about a consumer. The same rules answer for the consumer, for its stream, in an audit and in the lists. */
export interface ConsumerRule extends Rule<ConsumerCase> {
  /**
   * Set if the rule needs less than a close look: one reading of the `counters`, or two `samples` of them. Its cause
   * then names the consumer, because it also stands among those of others.
   */
  needs?: 'counters' | 'samples';
  /** Whether its finding is in the answer about the stream. By default a warning is, and a note on why messages wait. */
  concernsStream?(finding: Finding, context: ConsumerCase): boolean;
  /** Its finding in a few words, for a list of consumers. */
  inList?(finding: Finding, context: ConsumerCase): Pick<ConsumerTrouble, 'rank' | 'text'> | null;
}
