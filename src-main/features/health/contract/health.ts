import { z } from 'zod';
import { Asset, WatchTime } from '#features/diagnosis/model/asset.ts';
import { Verdict } from '#features/diagnosis/model/finding.ts';
import { Troubles } from '#features/diagnosis/model/troubles.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { HealthReport } from '../model/report.ts';

export const health = {
  /** The current findings, worst first; `null` before the first check. */
  'health.report': topic({ past: 'none', params: z.null(), value: HealthReport.nullable() }),
  /** Asks the servers again, and runs all checks. */
  'health.audit': command({ effect: 'read', input: z.null(), output: HealthReport }),
  /**
   * Returns the cluster snapshot that an audit would check, so that it can be saved to a file. It has the format of
   * `snapshot-file.ts`, gzipped and encoded in base64.
   */
  'health.picture': command({ effect: 'read', input: z.null(), output: z.string() }),
  /**
   * Diagnoses one asset, and adds the health checks' findings about it. To diagnose a bucket, pass it as a stream; the
   * name needs no `KV_` or `OBJ_` prefix. Changes nothing.
   */
  'diagnosis.asset': command({ effect: 'read', input: z.intersection(Asset, WatchTime), output: Verdict }),
  /** Lists what is wrong now, with one finding for each asset. Changes nothing. */
  'diagnosis.all': command({ effect: 'read', input: WatchTime, output: Troubles }),
};
