/*
 * The entry file of the web host, which serves Jetlab to a browser. It checks the version of Node before any import,
 * because loading the SQLite addon crashes an older Node without an error message.
 */
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

if (major < 22 || (major === 22 && minor < 12)) {
  console.error(`Jetlab needs Node 22.12 or later. You have ${process.version}.`);
  console.error('Install a newer Node, or run `npm start`. It has its own Node for Linux and Windows.');
  process.exitCode = 1;
} else {
  const { runWeb } = await import('./run-web.ts');
  process.exitCode = await runWeb(process.argv.slice(2), import.meta.url);
}

export {};
