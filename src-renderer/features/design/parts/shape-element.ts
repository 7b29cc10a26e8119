import { createElement, type ReactNode } from 'react';
import type { Shape } from '#features/design/model/system/shape.ts';

const REACT_NAMES = new Map<string, string>();

/** Converts a shape of the system map to a React element. */
export function shapeElement({ tag, attributes, children }: Shape, at: number): ReactNode {
  const props: Record<string, unknown> = { key: attributes['data-key'] ?? at };
  for (const name in attributes) props[reactName(name)] = attributes[name];
  return createElement(tag, props, typeof children === 'string' ? children : children.map(shapeElement));
}

/** Converts an SVG attribute name to React's form, such as `stroke-width` to `strokeWidth`. */
function reactName(name: string): string {
  let known = REACT_NAMES.get(name);
  if (known === undefined) {
    known = /^(?:aria|data)-/.test(name) ? name : name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    REACT_NAMES.set(name, known);
  }
  return known;
}
