import { CLIENT_LOG, writeClientLog } from './client-log.ts';
import '../stand-ins/main.ts';

/* The entry file of the stand-ins' process for tests. It also logs what their NATS clients publish and receive. */

writeClientLog(process.env[CLIENT_LOG] ?? '');
