import { shellWord } from '#basics/text/shell-word.ts';
import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { assetOf, VerdictDialog, type Question } from './VerdictDialog.tsx';

/** Diagnoses why an asset does not work, or why a message on a subject is not stored. */
export const diagnose = defineAction<Question>({
  id: 'diagnosis.diagnose',
  icon: 'search',
  kind: 'plain',
  reads: true,
  label: 'Diagnose',
  title: (question) => `Diagnose ${'subject' in question ? question.subject : nameOfAsset(assetOf(question))}`,
  cli(question) {
    if ('subject' in question) return `jetlab why publish ${shellWord(question.subject)}`;
    const asset = assetOf(question);
    if (asset.kind === 'program') return `jetlab calls ${shellWord(asset.program)} --errors`;
    return `jetlab why ${asset.kind === 'connection' ? `${asset.node}:${asset.cid}` : shellWord(nameOfAsset(asset))}`;
  },
  run: (question) => openDialog((close) => <VerdictDialog of={question} onClose={close} />),
});

/**
 * Returns a Diagnose entry for the command palette for each node and each stream. The Diagnose entries for consumers
 * are created elsewhere, together with the other consumer actions.
 */
export function diagnosisOffers(world: World): Offer[] {
  const assets = [
    ...(world.lab?.nodes ?? []).map(({ name }): Asset => ({ kind: 'node', node: name })),
    ...(world.streams ?? []).map(({ name }): Asset => ({ kind: 'stream', stream: name })),
  ];
  return assets.flatMap((asset) =>
    offer(diagnose, asset, world, { words: 'why health problem', onlyWhenSought: true }),
  );
}
