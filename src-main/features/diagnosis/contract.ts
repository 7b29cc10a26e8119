import { z } from 'zod';
import { StreamSequence } from '#features/message/model/message.ts';
import { command } from '#platform/protocol/contract.ts';
import { WatchTime } from './model/asset.ts';
import { CopyState } from './model/copy-state.ts';
import { DiagnosisCase } from './model/diagnosis-case.ts';
import { Verdict } from './model/finding.ts';
import { Retention } from './model/retention/retention.ts';

const OnConsumer = WatchTime.extend({ stream: z.string(), consumer: z.string() });
const OnPublish = z.object({
  subject: z.string().min(1).max(1_024),
  /** Bytes of the payload; `null` if it is not known. */
  size: z.number().int().min(0).nullable(),
  headers: z.array(z.tuple([z.string(), z.string()])).default([]),
});

/** Diagnoses why messages are stuck. Changes nothing and consumes no messages. */
export const diagnosis = {
  'diagnosis.consumer': command({ effect: 'read', input: OnConsumer, output: Verdict }),
  'diagnosis.publish': command({ effect: 'read', input: OnPublish, output: Verdict }),
  /** What keeps a message in its stream, and what will delete it. */
  'diagnosis.message': command({
    effect: 'read',
    input: z.object({ stream: z.string(), seq: StreamSequence }),
    output: Retention,
  }),
  /** Compares a stream with each origin that it mirrors or sources. */
  'diagnosis.copies': command({ effect: 'read', input: z.object({ stream: z.string() }), output: z.array(CopyState) }),
  /** The servers' raw facts about a consumer or a publish, to be diagnosed here or on another machine. */
  'diagnosis.case': command({ effect: 'read', input: z.union([OnConsumer, OnPublish]), output: DiagnosisCase }),
  /** Diagnoses such facts, with ways out that fit these servers and this login. */
  'diagnosis.judge': command({ effect: 'read', input: DiagnosisCase, output: Verdict }),
};
