import { runWeb } from './run-web.ts';

/* The entry file of the web host, which serves Jetlab to a browser. */
process.exitCode = await runWeb(process.argv.slice(2), import.meta.url);
