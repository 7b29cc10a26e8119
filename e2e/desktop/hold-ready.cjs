// Lets the app wait with its first window until Playwright has connected. Playwright can hang if it meets a page that
// is loading, and does this itself only for an Electron that it has found itself.
const { app } = require('electron');

process.argv.splice(process.argv.indexOf('--require'), 2);
const whenReady = app.whenReady.bind(app);
const connected = new Promise((resolve) => (globalThis.letAppStart = resolve));
app.whenReady = () => connected.then(whenReady);
