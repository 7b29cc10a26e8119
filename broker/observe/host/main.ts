/** The entry of the broker host, with the observation of programs. */
import { serveBrokerHost } from '#broker/cluster/host/serve.ts';
import { ObservedPrograms } from '../program/observed-programs.ts';
import { answer } from './answer.ts';
import { Request } from './requests.ts';

const programs = new ObservedPrograms();
await serveBrokerHost({
  onAccept: (connection) => programs.expect(connection),
  onClient: (node, connection, connectInfo) => programs.add(node, connection, connectInfo),
  answer: (request, cancelled) => answer(programs, Request.parse(request), cancelled),
});
