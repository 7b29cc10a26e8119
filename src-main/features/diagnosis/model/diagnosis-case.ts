import { z } from 'zod';
import { ConsumerCase } from './consumer/case.ts';
import { CountersCase } from './consumer/counters-only.ts';
import { PublishCase } from './publish/case.ts';
import { SilentCase } from './silence.ts';

/** The input of one diagnosis: the facts that were read from the servers. They contain no payloads and no secrets. */
export const DiagnosisCase = z.discriminatedUnion('kind', [ConsumerCase, CountersCase, SilentCase, PublishCase]);
export type DiagnosisCase = z.infer<typeof DiagnosisCase>;
