import { readdirSync, readFileSync } from 'node:fs'
import { buildConfigSchema } from '../../server/src/config/json-schema.ts'
import { rulePages } from '../../server/src/rules/index.ts'
import { ruleDocsPath } from '../../server/src/rules/rule-page.ts'
import { manifestWithRules } from './manifest.ts'
import { rulePage } from './rule-page.ts'
import { rulesIndex } from './rule-table.ts'

interface GeneratedFile {
  /** Relative to the root of the repository. */
  path: string
  content: string
}

const PAGES = 'docs/rules'

/** Every generated file with its current content. */
export function generatedFiles(root: string): GeneratedFile[] {
  return [
    ...rulePages.map(rule => ({ path: ruleDocsPath(rule.id), content: rulePage(rule) })),
    { path: `${PAGES}/README.md`, content: rulesIndex(rulePages) },
    { path: 'docs/whichrule.schema.json', content: formatJson(buildConfigSchema(rulePages)) },
    { path: 'package.json', content: manifestWithRules(readFileSync(`${root}package.json`, 'utf8'), rulePages) },
  ]
}

/** Pages of removed rules. */
export function forgottenFiles(root: string): string[] {
  const wanted = new Set(generatedFiles(root).map(({ path }) => path))
  return readdirSync(`${root}${PAGES}`, { recursive: true, encoding: 'utf8' })
    .map(name => `${PAGES}/${name.replaceAll('\\', '/')}`)
    .filter(path => path.endsWith('.md') && !wanted.has(path))
}

/** In the formatter's style: lists of plain values are on one line. */
const formatJson = (value: object): string =>
  `${JSON.stringify(value, null, 2).replaceAll(/\[\s+([^[\]{}]*?)\s+\]/g, (_, items: string) => `[${items.replaceAll(/,\s+/g, ', ')}]`)}\n`
