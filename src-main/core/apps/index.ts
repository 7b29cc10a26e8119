import type { App } from './app.ts';
import { assistant } from './assistant/app.ts';
import { design } from './design/app.ts';
import { experiment } from './experiment/app.ts';
import { project } from './project/app.ts';
import { teaching } from './teaching/app.ts';

/** The apps that are plugged in. */
export const APPS: readonly App[] = [design, experiment, teaching, project, assistant];
