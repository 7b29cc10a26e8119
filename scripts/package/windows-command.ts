import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { runQuietly } from '../console/run.ts';

const SOURCE = join(import.meta.dirname, '../../resources/package/jetlab.cs');

/**
 * Compiles `jetlab.exe`, the command line of the Windows package. The same file runs on x64 and arm64.
 *
 * @param compiler the C# compiler of the .NET Framework, which is a part of Windows, or one with the same options
 * @throws if the compiler is missing or fails
 */
export async function buildWindowsCommand(output: string, compiler = frameworkCompiler()): Promise<void> {
  await mkdir(dirname(output), { recursive: true });
  const options = ['-nologo', '-optimize', '-langversion:5', '-target:exe', '-platform:anycpu', `-out:${output}`];
  const { code, output: said } = await runQuietly(compiler, [...options, SOURCE]);
  if (code !== 0) throw new Error(`${compiler} cannot compile ${SOURCE}:\n${said}`);
}

function frameworkCompiler(): string {
  const root = join(process.env['SystemRoot'] ?? String.raw`C:\Windows`, 'Microsoft.NET');
  const paths = ['Framework64', 'FrameworkArm64', 'Framework'].map((item) => join(root, item, 'v4.0.30319', 'csc.exe'));
  const found = paths.find((path) => existsSync(path));
  if (found === undefined) throw new Error(`There is no csc.exe below ${root}. Install the .NET Framework 4.8.`);
  return found;
}
