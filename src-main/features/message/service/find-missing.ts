import type { StreamFacts } from '../model/message.ts';
import type { StreamReader } from './stream-reader.ts';

const AT_ONCE = 50;

/** Those of these sequences that the stream does not have. It asks the servers only if the stream has holes. */
export async function findMissing(
  reader: StreamReader,
  facts: StreamFacts,
  seqs: readonly number[],
): Promise<number[]> {
  const isMissing = async (seq: number): Promise<boolean> => {
    if (seq < facts.first_seq) return true;
    if (facts.deleted === 0 && seq <= facts.last_seq) return false;
    return (await reader.read(facts.stream, seq, null, 1)).messages[0]?.seq !== seq;
  };
  const missing: number[] = [];
  for (let at = 0; at < seqs.length; at += AT_ONCE) {
    const part = seqs.slice(at, at + AT_ONCE);
    const answers = await Promise.all(part.map(isMissing));
    missing.push(...part.filter((_, index) => answers[index]));
  }
  return missing;
}
