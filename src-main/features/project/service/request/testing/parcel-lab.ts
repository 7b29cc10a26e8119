import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { headers } from '@nats-io/transport-node';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { failures } from '../../../model/request/outcome.ts';

export const PROTO = `syntax = "proto3";
import "google/protobuf/timestamp.proto";
import "google/protobuf/duration.proto";
import "google/protobuf/wrappers.proto";
message Stop { google.protobuf.Timestamp at = 1; google.protobuf.Duration took = 2;
  google.protobuf.StringValue note = 3; google.protobuf.Int64Value id = 4;
  map<int32, string> docks = 5; map<bool, string> open = 6; }
message Scan { string parcel_id = 1; uint64 seq = 2; Kind kind = 3; repeated sint32 steps = 4; map<string, Part> parts = 5; }
message Part { double kg = 1; bytes code = 2; bool is_wet = 3; oneof size { int32 cm = 4; int32 inch = 5; } float share = 6; }
enum Kind { IN = 0; OUT = 1; }`;

/** Starts a lab with a stream, a bucket, Protobuf schemas and services, to which tests send requests. */
export async function parcelLab() {
  const folder = tempFolder('jetlab-requests-');
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), text);
  };
  const schemas = '{ subject: scans, file: scan.proto, type: Scan }, { subject: stops, file: scan.proto, type: Stop }';
  write('jetlab.yaml', `jetlab: project\nschemas: [${schemas}]\n`);
  write('scan.proto', PROTO);
  const core = await TestCore.ready({ project: join(folder.path, 'jetlab.yaml') });
  const connection = await core.connect(['n1']);
  const [manager, js] = [await jetstreamManager(connection), jetstream(connection)];
  await manager.streams.add({ name: 'PARCELS', subjects: ['parcels.>', 'scans', 'stops'] });
  await manager.consumers.add('PARCELS', { durable_name: 'sorter', ack_policy: 'explicit' });
  await (await new Kvm(js).create('tracking')).put('p1', '{"status":"open","id":1234567890123456789}');
  connection.subscribe('prices', {
    callback(_, message) {
      const own = headers();
      own.set('Rate', '1.10');
      if (['heavy', 'mute'].includes(message.string())) own.set('Nats-Service-Error-Code', '400');
      if (message.string() === 'heavy') own.set('Nats-Service-Error', 'at most 401 kg');
      message.respond('{"id":1234567890123456789,"price":4.9,"tags":["a",true]}', { headers: own });
    },
  });
  for (const ms of [0, 400])
    connection.subscribe('quotes', { callback: (_, message) => void setTimeout(() => message.respond('1'), ms) });
  connection.subscribe('parcels.asked', { callback: (_, message) => void message.respond('1') });
  await connection.flush();
  const end = () => core[Symbol.asyncDispose]().finally(() => folder[Symbol.dispose]());
  const run = (text: string) => core.call('request.run', { path: 'a.yaml', text, environment: null });
  const reasons = async (text: string) => (await run(text)).steps.flatMap(failures);
  return { core, connection, manager, js, write, run, reasons, [Symbol.asyncDispose]: end };
}
