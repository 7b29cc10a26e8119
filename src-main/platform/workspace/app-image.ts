import { sep } from 'node:path';

/**
 * Returns the path of the AppImage that Jetlab runs from, or `null`. The AppImage environment variables alone do not
 * prove that Jetlab is one, because they can be inherited from the app that started Jetlab.
 */
export function ownAppImage(
  env: Record<string, string | undefined> = process.env,
  program: string = process.execPath,
): string | null {
  const { APPIMAGE: image, APPDIR: mounted } = env;
  return image && mounted && program.startsWith(`${mounted}${sep}`) ? image : null;
}
