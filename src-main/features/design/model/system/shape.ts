import { svgText } from '#basics/text/svg-text.ts';

/** An SVG element. The window renders it as a React element; file exports serialize it with `shapeText`. */
export interface Shape {
  tag: 'svg' | 'g' | 'a' | 'rect' | 'path' | 'text' | 'tspan' | 'title';
  attributes: Readonly<Record<string, string | number | undefined>>;
  children: readonly Shape[] | string;
}

export function shape(tag: Shape['tag'], attributes: Shape['attributes'], children: Shape['children'] = []): Shape {
  return { tag, attributes, children };
}

/**
 * Returns the SVG markup of a shape. Escapes text and attribute values, so that a name from a design never becomes
 * markup.
 */
export function shapeText({ tag, attributes, children }: Shape): string {
  const written = Object.entries(attributes).map(([name, value]) =>
    value === undefined ? '' : ` ${name}="${svgText(String(value))}"`,
  );
  const inside =
    typeof children === 'string' ? svgText(children) : children.map(shapeText).join(tag === 'svg' ? '\n' : '');
  return `<${tag}${written.join('')}${inside === '' ? '/>' : `>${inside}</${tag}>`}`;
}
