import { defineConfig } from 'vitepress'

const SECTIONS = {
  Start: { 'Get started': 'index', 'Continuous integration': 'ci' },
  Tasks: {
    'Which policy blocks this connection?': 'blocked-connection',
    'What does my audit policy miss?': 'audit-coverage',
    'How do I allow this?': 'allow',
    'What does this change open?': 'diff',
    'Test your policies': 'testing',
    'Who can read this Secret?': 'secret-readers',
    'Set up audit logging': 'kube-apiserver',
    'Whichrule for operators': 'operators',
  },
  Reference: {
    Rules: 'rules/README',
    Requests: 'requests',
    Targets: 'targets',
    'Command line': 'cli',
    Configuration: 'cli#configuration',
    Library: 'library',
    NetworkPolicies: 'network-policies',
    ClusterNetworkPolicies: 'cluster-network-policies',
    Cilium: 'cilium',
    RBAC: 'rbac',
    CSIDrivers: 'csi-drivers',
  },
  Editors: { 'VS Code': 'vscode', Navigation: 'navigation', 'Other editors': 'editors' },
  Background: { 'How it works': 'how-it-works', Measurements: 'measurements', Security: 'security' },
}

// With a target, the link leaves the pages that VitePress knows.
const PLAYGROUND = { link: '/playground/index.html', target: '_self' }
const description = 'Which rule of a Kubernetes policy matches this request, and why not the others?'
const actions = [
  { text: 'Try it in your browser', ...PLAYGROUND },
  { text: 'Install', link: '#install', theme: 'alt' },
]

export default defineConfig({
  title: 'Whichrule',
  description,
  // scripts/site.ts copies the pages there.
  srcDir: 'out',
  outDir: 'dist',
  // Front matter in the page itself would be shown wherever else it is read.
  transformPageData: ({ relativePath }) =>
    relativePath === 'index.md'
      ? { frontmatter: { layout: 'home', hero: { name: 'Whichrule', tagline: description, actions } } }
      : undefined,
  themeConfig: {
    search: { provider: 'local' },
    nav: [{ text: 'Playground', ...PLAYGROUND }],
    sidebar: Object.entries(SECTIONS).map(([text, pages]) => ({
      text,
      items: Object.entries(pages).map(([text, page]) => ({ text, link: `/${page}` })),
    })),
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
