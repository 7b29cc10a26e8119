import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFirstPortForAnyShape } from '#broker/testing/index.ts';
import { judgeCase, parseCase } from '#features/diagnosis/model/case-file.ts';
import { uploadText } from '#features/kv/contract/upload.ts';
import type { KvImportFormat } from '#features/kv/model/kv-bulk.ts';
import { describeStreams, EarlierRelease } from './testing/earlier-release.ts';
import { tempFolder } from './testing/temp-folder.ts';
import { TestCore } from './testing/test-core.ts';

const release = new EarlierRelease('compat-2');

interface Manifest {
  settings: Record<string, unknown>;
  templates: string[];
  labStates: object[];
  cases: Record<string, string[]>;
  streams: Record<string, { messages: number; sha256: string }>;
}

test.runIf(process.env['CI'] || release.isThere)(
  'the streams, settings, lab states and exports of the second release open',
  async () => {
    const manifest = release.manifest() as Manifest;
    using folder = tempFolder();
    const workspace = release.unpack(folder.path);
    // Deletes the saved connections, because they point at servers outside this test.
    rmSync(join(workspace, 'connections.json'));

    await using lab = await TestCore.ready({
      workspace,
      firstPort: await findFirstPortForAnyShape(),
      startsLab: false,
    });

    // Waits for one stream more than the manifest lists: the stream that relays a renamed subject.
    const streams = await describeStreams(lab, Object.keys(manifest.streams).length + 1, ({ state, sha256 }) => ({
      messages: state.messages,
      sha256,
    }));
    for (const [name, { messages, sha256 }] of Object.entries(manifest.streams))
      expect(streams[name], name).toEqual({ messages, sha256 });
    expect(lab.topic('settings.value', null).value).toMatchObject(manifest.settings);
    expect(lab.topic('template.list', null).value.map(({ name }) => name)).toEqual(manifest.templates);
    expect(lab.topic('labState.list', null).value.states).toHaveLength(manifest.labStates.length);
    for (const [name, codes] of Object.entries(manifest.cases))
      expect(judgeCase(parseCase(release.read(name).toString(), name)).findings.map(({ code }) => code)).toEqual(codes);
    for (const format of ['json', 'ndjson', 'env'] satisfies KvImportFormat[]) {
      const upload = await uploadText(lab.host, release.read(`settings.${format}`).toString());
      const { counts } = await lab.call('kv.planImport', { upload, bucket: 'settings', format, existing: 'overwrite' });
      expect(counts).toMatchObject({ refused: 0, create: 0, overwrite: 0 });
      expect(counts.same).toBeGreaterThan(0);
    }
  },
);
