import { afterAll } from 'vitest';
import { releaseTestBlocks } from '#broker/testing/index.ts';

// Releases the port blocks that a test file has claimed. This hook is registered first, so it runs last, after the test
// file has stopped its labs.
afterAll(releaseTestBlocks);
