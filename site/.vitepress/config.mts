import { readFileSync } from 'node:fs'
import { defineConfig } from 'vitepress'

/** The sidebar has the sections and links of docs/README.md. */
function readSidebar() {
  const contents = readFileSync(new URL('../out/README.md', import.meta.url), 'utf8')
  const [, ...sections] = contents.split(/^## /m)
  return sections.map(section => ({
    text: section.slice(0, section.indexOf('\n')),
    items: Array.from(section.matchAll(/\[(.*)\]\((.*)\.md\)/g), ([, text, page]) => ({ text, link: `/${page}` })),
  }))
}

/** The address of the public repository, which the release workflow sets. */
const repository = process.env.WHICHRULE_REPOSITORY

export default defineConfig({
  title: 'Whichrule',
  description: 'Which rule of a Kubernetes policy matches this request, and why not the others?',
  // scripts/site.ts copies the pages there.
  srcDir: 'out',
  outDir: 'dist',
  // Blocks without a language show the command line's output, whose long lines would be cut off.
  head: [['style', {}, '.vp-doc div.language- code { white-space: pre-wrap }']],
  transformHead: ({ siteData }) => [['link', { rel: 'icon', href: `${siteData.base}icon.svg` }]],
  themeConfig: {
    logo: '/icon.svg',
    search: { provider: 'local' },
    nav: [
      { text: 'Docs', link: '/installation' },
      // With a target, the link leaves the pages that VitePress knows.
      { text: 'Playground', link: '/playground/index.html', target: '_self' },
    ],
    socialLinks: repository ? [{ icon: 'github', link: repository }] : [],
    sidebar: readSidebar(),
  },
  markdown: {
    html: false,
    attrs: { disable: true },
    // Many pages show Helm templates, whose braces Vue would evaluate.
    config(markdown) {
      const render = markdown.renderer.render.bind(markdown.renderer)
      markdown.renderer.render = (...page) => render(...page).replaceAll('{{', '&#123;&#123;')
    },
  },
})
