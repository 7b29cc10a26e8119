export { cacheDir } from './cache-dir.ts';
export { resolveServerProgram } from './resolve-server-program.ts';
export { verifiedSources } from './sources/registry.ts';
export { writeManifest, type Manifest } from './program/manifest.ts';
export { programName } from './program/program-name.ts';
export { compareVersions, MINIMUM_VERSION, PINNED_VERSION } from './program/server-version.ts';
export type { Progress, ProgramSource, ProvisionContext, ServerProgram } from './source.ts';
