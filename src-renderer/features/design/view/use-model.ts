import { useMemo, useState } from 'react';
import type { Design } from '#features/design/model/document.ts';
import { useTopic } from '#renderer/host/index.ts';
import { modelOf, type DesignModel, type Rates } from './design-model.ts';

/** Returns the view model of the open design. After an edit, only the parts whose inputs changed are recomputed. */
export function useModel(design: Design, rates: Rates): DesignModel {
  const streams = useTopic('stream.list', null);
  const names = (streams ?? []).map((stream) => stream.name).join('\n');
  const live = useMemo(() => new Set(names.split('\n').filter(Boolean)), [names]);
  const [make] = useState(modelMaker);
  return useMemo(() => make(design, live, rates), [make, design, live, rates]);
}

/** Returns a function that builds models, each of which reuses the results of the previous one. */
function modelMaker() {
  let before: DesignModel | undefined;
  return (design: Design, live: ReadonlySet<string>, rates: Rates): DesignModel => {
    before = modelOf(design, live, rates, before);
    return before;
  };
}
