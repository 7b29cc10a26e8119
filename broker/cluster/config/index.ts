/** The configuration files of the servers. */
export * from '../access/index.ts';
export { additionsFor, readCheck, checkAdditions, type AdditionProblem } from './additions.ts';
export { productionFiles } from './production/files.ts';
export { maskSecrets } from './mask-secrets.ts';
export { renderServerConfig } from './render.ts';
export { monitorPath, SYSTEM_ACCOUNT, SYSTEM_USER, type LabSecrets } from './server-config.ts';
export { findOwnListener } from './listeners.ts';
export { outsideReadsOf, type OutsideReads } from './outside-reads.ts';
