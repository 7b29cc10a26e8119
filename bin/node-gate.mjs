// Ends the process if its Node is too old. The desktop app runs the command line on the Node of its Electron.
const MINIMUM = 26;

if (!process.versions.electron && Number.parseInt(process.versions.node) < MINIMUM) {
  console.error(`Jetlab needs Node ${MINIMUM} or later, and this is ${process.versions.node}.`);
  process.exit(1);
}
