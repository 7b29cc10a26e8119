import { isJetlabError } from '#basics/errors/errors.ts';
import type { PayloadSource } from '#features/message/model/payload.ts';
import { useHost } from '#renderer/host/index.ts';
import { bytesOf } from '#renderer/ui/base64.ts';
import { safeFileName, saveFile } from '#renderer/ui/save-file.ts';
import { toast } from '#renderer/ui/toasts.ts';
import type { ViewChoice } from './view-choice.ts';

const PART_BYTES = 2_097_152;

/**
 * Returns a function that saves the whole payload as a file. It reads the payload in parts, because one response from
 * the host has a size limit.
 */
export function usePayloadFile(
  source: PayloadSource,
): (fileName: string, packing: ViewChoice['packing']) => Promise<void> {
  const host = useHost();
  return async (fileName, packing) => {
    try {
      const parts: Uint8Array<ArrayBuffer>[] = [];
      for (let offset = 0, size = 1; offset < size; offset += PART_BYTES) {
        const part = await host.call('payload.read', { source, packing, offset, length: PART_BYTES });
        parts.push(bytesOf(part.base64));
        size = part.size;
      }
      await saveFile(safeFileName(fileName), new Blob(parts));
    } catch (thrown) {
      const text = isJetlabError(thrown) ? thrown.message : String(thrown);
      toast({ tone: 'down', title: 'Jetlab could not save the payload', text });
    }
  };
}
