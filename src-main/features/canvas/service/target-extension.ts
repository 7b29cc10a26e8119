import type { TargetExtension } from '#core/feature.ts';
import { DesignFiles } from '#features/design/service/design-files.ts';
import { DesignReader } from '#features/design/service/design-reader.ts';
import { serve } from '#platform/rpc/serve.ts';
import { canvas } from '../contract.ts';
import { drawDesign, drawingOf } from './draw-design.ts';

/** Applies gestures to saved designs, and reads their lines. */
export const canvasExtension: TargetExtension = ({ files, entries }) => {
  const reader = new DesignReader(new DesignFiles(files.designs), entries.designWorker);
  return {
    serve: () =>
      serve(canvas, {
        'design.draw': ({ id, gestures }, { actor }) => drawDesign(reader.files, id, gestures, actor),
        'design.drawing': async ({ id }) => drawingOf(await reader.read({ id })),
      }),
  };
};
