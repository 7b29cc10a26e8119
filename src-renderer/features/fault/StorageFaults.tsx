import { useState } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import { parseBytes, writeBytes } from '#basics/text/bytes.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { wipeNode } from '#renderer/actions/lab/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import styles from './faults.module.css';
import { copyDisk, limitStorage, SMALLEST_LIMIT_BYTES, USUAL_LIMIT_BYTES } from './node-fault-actions.ts';
import { damageBlock, rollBack } from './storage-actions.tsx';

interface StorageFaultsProps {
  node: NodeName;
  isDown: boolean;
}

/**
 * The controls for faults of a node's disk. The user can limit the disk's size or make a copy of the disk at any time.
 * The other faults require the node to be stopped.
 */
export function StorageFaults({ node, isDown }: StorageFaultsProps) {
  const [typed, setTyped] = useState(writeBytes(USUAL_LIMIT_BYTES));
  const limit = readLimit(typed);
  const isWrong = limit < SMALLEST_LIMIT_BYTES;
  const copies = (useTopic('fault.injections', null) ?? []).filter((item) => isCopyOf(item, node));
  const lastCopy = copies.at(-1);
  const context = { node };
  return (
    <Section title="Storage">
      <div className={styles.formRow}>
        <Input aria-label={`Storage limit of ${node}`} aria-invalid={isWrong} mono value={typed} onChange={setTyped} />
        <ActionButton
          action={{ ...limitStorage, label: isDown ? 'Start with limit' : 'Restart with limit' }}
          context={{ node, maxFileBytes: limit }}
          words="label"
          withIcon={false}
        />
      </div>
      <p className={styles.caption}>
        {isWrong
          ? 'Enter at least 1 MB, such as 40 MB.'
          : 'This is a storage limit, not a full disk: JetStream stays on. Jetlab restarts the node.'}
      </p>
      <div className={styles.buttons}>
        <ActionButton action={copyDisk} context={context} words="label" />
        <ActionButton action={rollBack} context={context} words="label" />
        <ActionButton action={damageBlock} context={context} words="label" />
        {isDown && <ActionButton action={wipeNode} context={context} words="label" />}
      </div>
      <p className={styles.caption}>
        {lastCopy ? `Last copy: ${dateAndClock(lastCopy.startedAt)}. ` : ''}
        Rolling back to a copy simulates a power loss: everything written after the copy is lost. A kill alone loses
        nothing, because the operating system keeps what was written.
      </p>
    </Section>
  );
}

function isCopyOf({ recipe, resolved, proof }: Injection, node: NodeName): boolean {
  return recipe.kind === 'storage.copy' && proof.state === 'proved' && resolved.includes(node);
}

/** Parses a size into bytes; 0 if the text is not a size. */
function readLimit(text: string): number {
  try {
    return parseBytes(text);
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return 0;
    throw error;
  }
}
