// Prints the path of a Node that is new enough for Jetlab's services: the running Node, or else a newer one, which is
// fetched if needed. The module `jetlab/cluster` needs this path to set up a project, because that module runs inside
// the user's tests, whose Node may be too old.
import { fileURLToPath } from 'node:url';
import { findNewerNode, isNewEnough } from './node-gate.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const node = isNewEnough(process.versions.node) ? process.execPath : await findNewerNode(root);
if (node === null) process.exitCode = 1;
else console.log(node);
