import { assistant } from './assistant/feature.ts';
import { canvas } from './canvas/feature.ts';
import { design } from './design/feature.ts';
import { experiment } from './experiment/feature.ts';
import type { WindowFeature } from './feature.ts';
import { imports } from './import/feature.tsx';
import { project } from './project/feature.ts';
import { rollout } from './rollout/feature.tsx';
import { teaching } from './teaching/feature.ts';
import { trial } from './trial/feature.ts';

/** The optional features that are plugged into the window. */
export const OPTIONAL_FEATURES: readonly WindowFeature[] = [
  design,
  imports,
  rollout,
  canvas,
  experiment,
  teaching,
  project,
  trial,
  assistant,
];
