import type { TargetExtension } from '#core/feature.ts';
import { DesignFiles } from './design-files.ts';
import { DesignReader } from './design-reader.ts';
import { schemasOfDesigns } from './design-schemas.ts';
import { serveDesigns } from './serve-designs.ts';

/** Provides the design files and their payload schemas for any target. */
export const designExtension: TargetExtension = ({ target, files, entries, extras }) => {
  const reader = new DesignReader(new DesignFiles(files.designs), entries.designWorker);
  return {
    schemas: schemasOfDesigns(reader.files),
    serve: () => serveDesigns({ reader, target, mappings: () => extras?.present.mappings ?? [] }),
  };
};
