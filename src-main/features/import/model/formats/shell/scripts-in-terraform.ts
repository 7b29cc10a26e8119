import { variableDefault } from '../../remarks/open-variables.ts';
import type { Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { instancesOf, readHcl, type HclBlock } from '../terraform/hcl.ts';
import { known } from './walk/value.ts';
import { walkScripts, type Walked } from './walk/walk.ts';

const MAX_INSTANCES = 1_000;

/** Whether a text is a Terraform file that runs commands. */
export function hasProvisioners({ text }: ImportSource): boolean {
  return /^\s*provisioner\s+"(?:local|remote)-exec"/m.test(text);
}

/** Walks the commands of a Terraform file's provisioners. */
export function walkTerraform(source: ImportSource): Walked {
  const defaults: Remark[] = [];
  const onDefault = ({ labels: [variable = ''], offset }: Pick<HclBlock, 'labels' | 'offset'>, value: unknown): void =>
    void defaults.push(variableDefault(variable, JSON.stringify(value), source.lineAt(offset)));
  const scripts = readHcl(source.text, onDefault, source.around.setVariables).blocks.flatMap((resource) => {
    const provisioners = resource.blocks.filter(({ type }) => type === 'provisioner');
    return (provisioners.length === 0 ? [] : instancesOf(resource.attributes(), MAX_INSTANCES)).flatMap((instance) =>
      provisioners.flatMap((provisioner) => {
        const { command, inline, when } = provisioner.attributes(instance);
        const { 0: start = '', index = 0 } =
          /\b(?:command|inline)\s*=\s*(?:<<.*\n|\[\s*)?/.exec(source.text.slice(provisioner.offset)) ?? {};
        const text = [command ?? inline]
          .flat()
          .filter((line) => typeof line === 'string')
          .join('\n');
        return String(when).includes('destroy')
          ? []
          : { text: known(text), firstLine: source.lineAt(provisioner.offset + index + start.length) };
      }),
    );
  });
  const walked = walkScripts(scripts);
  return { ...walked, remarks: [...walked.remarks, ...defaults] };
}
