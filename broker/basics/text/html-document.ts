import { svgText } from './svg-text.ts';

/**
 * Wraps content in a complete HTML document. Every page that Jetlab saves uses this. Its Content Security Policy
 * forbids scripts, other files and network requests.
 *
 * @param page.title plain text
 * @param page.content HTML, in which the caller has escaped all text
 */
export function htmlDocument(page: { title: string; css: string; content: string }): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${svgText(page.title)}</title>
<style>${page.css}</style>
</head>
<body><main>
${page.content}
</main></body>
</html>
`;
}
