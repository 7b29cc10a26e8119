import type { TargetExtension } from '#core/feature.ts';
import { canvasExtension } from './canvas/service/target-extension.ts';
import { designExtension } from './design/service/target-extension.ts';
import { projectExtension } from './project/service/target-extension.ts';
import { rolloutExtension } from './rollout/service/target-extension.ts';

/**
 * The services that the optional features add to every target. The command line imports only this list, because it
 * needs nothing else of these features.
 */
export const TARGET_EXTENSIONS: readonly TargetExtension[] = [
  designExtension,
  rolloutExtension,
  canvasExtension,
  projectExtension,
];
