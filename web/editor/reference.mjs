// Writes the manual's two pages about designs as one page of the site: node reference.mjs FILE
import { readFileSync, writeFileSync } from 'node:fs';
import { Marked } from 'marked';

const pages = ['designs.md', 'parts.md'];

const markdown = new Marked({
  renderer: {
    heading({ tokens, text, depth }) {
      const id = text.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    // The rest of the manual is not part of the site, so a link to it becomes plain text.
    link({ href, tokens }) {
      const [page, anchor] = href.split('#');
      const text = this.parser.parseInline(tokens);
      if (page && !pages.includes(page)) return text;
      return `<a href="#${anchor ?? (page === 'parts.md' ? 'parts' : 'top')}">${text}</a>`;
    },
  },
});

const content = pages.map((page) => markdown.parse(readFileSync(`../../docs/${page}`, 'utf8'), { async: false })).join('')
  .replaceAll(/<(table|pre)>/g, '<$1 tabindex="0">');  // they may scroll

writeFileSync(process.argv[2], `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self'">
<meta name="color-scheme" content="light dark">
<title>Designs and parts · Netsplit</title>
<link rel="icon" type="image/svg+xml" href="icon.svg">
<link rel="stylesheet" href="learn/learn.css">
</head>
<body>
<main class="reference">
${content}</main>
</body>
</html>
`);
