import { z } from 'zod';
import { compareVersions } from '#basics/nats/config-field.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import type { Notices } from '#platform/workspace/notices.ts';
import { RELEASE_ASKED_AT_KEY } from './store-keys.ts';

/**
 * The URL that describes the newest release, in the format of GitHub's API. The release workflow sets it at build time.
 * Other builds, such as those of a Linux distribution, have none and never check.
 */
export const RELEASES_URL = process.env['JETLAB_RELEASES'] || null;

const DAY_MS = 24 * 60 * 60_000;
const POLL_MS = 60_000;
const TIMEOUT_MS = 10_000;

const Release = z.object({
  tag_name: z.string().regex(/^v?\d+\.\d+\.\d+$/),
  html_url: z.url({ protocol: /^https?$/ }),
});

interface Question {
  url: string | null;
  version: string;
  isWanted: () => boolean;
  store: TargetStore;
  notices: Pick<Notices, 'post'>;
  now?: () => number;
}

/**
 * Checks for a newer release once a day while the setting for that is on, and tells the user if there is one. Returns a
 * function that stops the checks.
 */
export function watchReleases(options: Question): () => void {
  void askForRelease(options);
  const timer = setInterval(() => void askForRelease(options), POLL_MS);
  timer.unref();
  return () => clearInterval(timer);
}

/** Checks once for a newer release. A failure is silent, because there is another check the next day. */
export async function askForRelease({ url, version, isWanted, store, notices, now = Date.now }: Question) {
  const askedAt = store.read(RELEASE_ASKED_AT_KEY) ?? 0;
  if (url === null || !isWanted() || now() - askedAt < DAY_MS) return;
  store.write(RELEASE_ASKED_AT_KEY, now());
  try {
    const answer = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const { tag_name: tag, html_url: page } = Release.parse(await answer.json());
    const newest = tag.replace(/^v/, '');
    if (compareVersions(newest, version) <= 0) return;
    notices.post('release', `Jetlab ${newest} is available, and this is ${version}. You find it at ${page}`);
  } catch {
    // Ignore a network error or an unexpected response.
  }
}
