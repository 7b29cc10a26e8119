import { Buffer } from 'node:buffer';
import { packingOf } from '#features/message/service/payload/unpack.ts';
import type { StepOutcome } from '../../model/request/outcome.ts';
import type { SecretMask } from './mask-secrets.ts';

/**
 * Masks the secrets in the outcome of a step. A binary answer cannot be masked in part, so it is left out if it has a
 * secret, or if it is compressed and could have one.
 */
export function maskedStep(step: StepOutcome, mask: SecretMask): StepOutcome {
  const { result } = step;
  if (mask.isEmpty || result?.at !== 'replied') return mask.inside(step);
  const bytes = Buffer.from(result.payload, 'base64');
  const text = bytes.toString('utf8');
  const payload = packingOf(bytes) === 'none' && mask.text(text) === text ? result.payload : '';
  return { ...mask.inside({ ...step, result: null }), result: { ...mask.inside({ ...result, payload: '' }), payload } };
}
