import type { SitePlug } from './app.ts';
import { designOnSite } from './design/design-on-site.ts';
import { projectOnSite } from './project/project-on-site.ts';

/** What the apps add to the services of any servers: the lab, and every other connection. The command line needs no more. */
export const SITE_PLUGS: readonly SitePlug[] = [designOnSite, projectOnSite];
