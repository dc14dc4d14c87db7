import { readdirSync, readFileSync, statSync } from 'node:fs'
import { REQUEST_FORMS } from '../support/request-forms.ts'
import { seedLogs } from './logs.ts'

const ROOT = new URL('../../', import.meta.url)

/** Folders with a subfolder for each kind. */
const FOLDERS = ['test/cases/', 'test/fixtures/', 'examples/']

/** This subfolder has whole projects, and some of them are made to be expensive. */
const COMMAND_CASES = 'commands'

/** Longer texts make rounds slow and find nothing more. */
const MAX_LENGTH = 12_000

/** The texts to start from, in groups that are tried equally often. */
export function seedTexts(): string[][] {
  return FOLDERS.map(folder => new URL(folder, ROOT))
    .flatMap(folder =>
      readdirSync(folder, { withFileTypes: true })
        .filter(entry => entry.isDirectory() && entry.name !== COMMAND_CASES)
        .map(({ name }) => new URL(`${name}/`, folder)),
    )
    .map(textsIn)
    .filter(texts => texts.length > 0)
    .concat([seedLogs()])
}

function textsIn(folder: URL): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
  const texts = files.flatMap(file => {
    if (/\.(gz|md)$/.test(file) || !statSync(new URL(file, folder)).isFile()) return []
    const text = readFileSync(new URL(file, folder), 'utf8')
    return folder.href.includes('/test/cases/') && file.endsWith('.json') ? manifestsIn(JSON.parse(text)) : [text]
  })
  return [...new Set(texts)].filter(text => text.length <= MAX_LENGTH)
}

/** The case tables have manifests as strings. */
function manifestsIn(value: unknown): string[] {
  if (typeof value === 'string') return /\n|^\{/.test(value) ? [value] : []
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(manifestsIn) : []
}

/** The requests that docs/requests.md shows, and further forms. */
export function seedRequests(): string[] {
  const page = readFileSync(new URL('docs/requests.md', ROOT), 'utf8')
  const blocks = [...page.matchAll(/^```(\w+)\n(.*?)^```/gms)]
  const shown = blocks.flatMap(([, language, block = '']) => (language === 'text' ? block.trim().split('\n') : [block]))
  return [...shown, ...REQUEST_FORMS]
}
