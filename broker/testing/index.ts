/** Test helpers that start clusters of nats-server processes. The tests of every folder may use them. */
export { builtEntry } from './built-entry.ts';
export { startTestCluster, type TestCluster, type TestClusterOptions } from './test-cluster.ts';
export { startConfiguredCluster } from './configured-cluster.ts';
export { ConfiguredServer } from './configured-server.ts';
export { findBlockWithSpare, findFirstPortForAnyShape, findTestBlock, releaseTestBlocks } from './free-block.ts';
export { oldServerProgram } from './old-server-program.ts';
export { testServerProgram } from './server-program.ts';
export { until } from './until.ts';
