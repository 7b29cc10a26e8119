import type { LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { findFirstPortForAnyShape } from '#broker/testing/index.ts';
import { Workspace } from '#platform/workspace/workspace.ts';
import { TestCore, testWorkspace } from './test-core.ts';

/** Starts a lab with the given shape, such as five nodes or two regions. `await using` deletes its workspace. */
export async function shapedLab(shape: LabShape): Promise<TestCore> {
  const { path, remove } = testWorkspace();
  const workspace = Workspace.open(path);
  workspace.setup.write('size', shape);
  workspace.close();
  const firstPort = await findFirstPortForAnyShape();
  return (await TestCore.ready({ workspace: path, workspaceDir: path, firstPort })).alsoRemoving(remove);
}
