import type { Feature } from '#core/feature.ts';
import { assistant } from './assistant/service/feature.ts';
import { design } from './design/service/feature.ts';
import { experiment } from './experiment/service/feature.ts';
import { play } from './play/service/feature.ts';
import { project } from './project/service/feature.ts';
import { rollout } from './rollout/service/feature.ts';
import { teaching } from './teaching/service/feature.ts';
import { trial } from './trial/service/feature.ts';

/** The optional features that this build includes. The host starts the services of each. */
export const OPTIONAL_FEATURES: readonly Feature[] = [
  design,
  play,
  rollout,
  experiment,
  teaching,
  project,
  trial,
  assistant,
];
